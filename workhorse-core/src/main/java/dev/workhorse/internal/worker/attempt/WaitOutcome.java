package dev.workhorse.internal.worker.attempt;

import java.time.Duration;

import dev.workhorse.PrintableText;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.SwallowedSuspensionException;
import dev.workhorse.internal.durable.Suspension;
import dev.workhorse.internal.observation.Causes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/**
 * Decides how an attempt ends whose handler has reached a wait. The wait is stored only
 * if the handler left through it, and the work before it has not been rolled back.
 */
final class WaitOutcome {

	private static final Logger logger = LoggerFactory.getLogger(WaitOutcome.class);

	private WaitOutcome() {
	}

	/**
	 * Suspend an attempt, or throw why it cannot wait.
	 * @param thrown what the handler threw, {@code null} if it returned
	 */
	static AttemptResult of(Attempt attempt, Suspension suspension, @Nullable Throwable thrown, Duration duration) {
		String step = suspension.request().name();
		boolean rethrown = thrown != null && Causes.include(thrown, suspension);
		if (attempt.wasRolledBackAtWait()) {
			if (!rethrown && (thrown instanceof TransactionException || thrown instanceof DataAccessException)) {
				// the commit failed, which is an ordinary failure
				throw (RuntimeException) thrown;
			}
			throw rolledBack(suspension, (rethrown) ? null : thrown);
		}
		if (!rethrown) {
			throw new SwallowedSuspensionException(step, thrown);
		}
		// returned, as interceptors must not take it for a failure
		logger.debug("Suspended by step '{}': {}", PrintableText.of(step), attempt);
		return AttemptResult.suspended(attempt, suspension.request(), duration);
	}

	/**
	 * Fail the job permanently, because every further attempt would repeat the steps
	 * before the wait and lose them again.
	 */
	static PermanentFailureException rolledBack(Suspension suspension, @Nullable Throwable cause) {
		return new PermanentFailureException(("The transaction around the wait '%s' was rolled back, with the steps "
				+ "before it; a retry repeats their work. Move the wait out of the TransactionTemplate, or use "
				+ "@Transactional or @JobHandler(transactional = true) and let SuspendExecution pass")
			.formatted(PrintableText.of(suspension.request().name())), cause);
	}

}
