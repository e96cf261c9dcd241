package dev.workhorse.internal.worker.attempt;

import dev.workhorse.JobField;
import dev.workhorse.PrintableText;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.job.EnqueueSettings;
import dev.workhorse.internal.job.RunOptions;
import dev.workhorse.internal.observation.Once;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a job that keeps failing, if nobody has chosen to retry it for three weeks.
 */
final class LongRetries {

	private static final Logger logger = LoggerFactory.getLogger(LongRetries.class);

	/** About seven minutes after the first failure; shorter outages are normal. */
	private static final int FAILURES = 5;

	private static final Once types = new Once();

	private LongRetries() {
	}

	static void check(Attempt failed) {
		if (failed.attempt() >= FAILURES && hasDefaults(failed) && types.isFirst(failed.type())) {
			logger
				.warn("Job {} of type '{}' has failed {} times. By default it is tried {} times, so it may still run in "
						+ "three weeks, and becomes a dead letter only then. To choose, set maxAttempts or retryPolicy in "
						+ "@JobHandler, or give the job a deadline (logged once for the type)", failed.jobId(),
						PrintableText.of(failed.type()), failed.attempt(), failed.maxAttempts());
		}
	}

	// The next run of a schedule ends the retries of the last one.
	private static boolean hasDefaults(Attempt attempt) {
		HandlerDefinition handler = attempt.definition();
		RunOptions options = attempt.job().options();
		return handler.maxAttempts() == null && handler.retryPolicy() == null && attempt.occurrence() == null
				&& !options.isGiven(JobField.MAX_ATTEMPTS) && !options.isGiven(JobField.RETRY_POLICY)
				&& options.deadline() == null && options.maxAttempts() == EnqueueSettings.DEFAULTS.maxAttempts()
				&& options.retryPolicy() instanceof RetryPolicy.Polynomial;
	}

}
