package dev.workhorse.internal.worker.lease;

import java.time.Duration;

import dev.workhorse.PrintableText;
import dev.workhorse.internal.observation.Once;
import dev.workhorse.internal.worker.attempt.Attempt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of an attempt that may hang, because heartbeats would renew its lease for ever.
 */
final class LongAttempts {

	private static final Logger logger = LoggerFactory.getLogger(LongAttempts.class);

	private static final Duration LONG = Duration.ofMinutes(10);

	private final Once types = new Once();

	void check(Attempt attempt) {
		if (attempt.sinceClaim().compareTo(LONG) >= 0 && !attempt.stage().hasEnded() && !hasTimeout(attempt)
				&& this.types.isFirst(attempt.type())) {
			logger
				.warn("Job {} of type '{}' has run for {} minutes and has no timeout, so if it hangs, it keeps its slot "
						+ "until this node stops. Set executionTimeout in @JobHandler to the longest time that it may take "
						+ "(logged once for the type)", attempt.jobId(), PrintableText.of(attempt.type()),
						attempt.sinceClaim().toMinutes());
		}
	}

	private static boolean hasTimeout(Attempt attempt) {
		return attempt.definition().executionTimeout() != null || attempt.job().options().executionTimeout() != null;
	}

}
