package dev.workhorse.internal.worker.attempt;

import java.time.Duration;
import java.util.List;

import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.SwallowedSuspensionException;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.durable.Suspension;
import dev.workhorse.internal.observation.Causes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.UnexpectedRollbackException;

/**
 * Decides the result of an attempt whose handler has asked to be suspended, for example
 * until a timer or a signal. The job is suspended only if the handler let the
 * {@link Suspension} propagate, and its work before that point was not rolled back.
 */
public final class WaitOutcome {

	private static final Logger logger = LoggerFactory.getLogger(WaitOutcome.class);

	private WaitOutcome() {
	}

	/**
	 * Suspend an attempt, or throw an exception that explains why it cannot wait.
	 * @param thrown what the handler threw, {@code null} if it returned
	 */
	public static AttemptResult of(Attempt attempt, Suspension suspension, @Nullable Throwable thrown,
			Duration duration) throws Exception {
		String step = suspension.request().name();
		boolean rethrown = thrown != null && Causes.isOrWraps(thrown, suspension);
		if (attempt.steps().wasRolledBackAtWait()) {
			if (!rethrown && thrown instanceof Exception failure && isFailedCommit(failure)) {
				throw failure;
			}
			throw rolledBackWaitError(suspension, (rethrown) ? null : thrown);
		}
		if (!rethrown) {
			throw new SwallowedSuspensionException(step, thrown);
		}
		// The suspension is returned and not thrown, so that interceptors see no
		// failure.
		logger.debug("Suspended by step '{}': {}", PrintableText.of(step), attempt);
		return AttemptResult.suspended(attempt, suspension.request(), duration);
	}

	// A failed commit is an ordinary failure, which is retried. An
	// UnexpectedRollbackException is different: the suspension itself has made the
	// transaction rollback-only.
	private static boolean isFailedCommit(Exception thrown) {
		List<Throwable> causes = Causes.of(thrown);
		return causes.stream().noneMatch(UnexpectedRollbackException.class::isInstance) && causes.stream()
			.anyMatch((cause) -> cause instanceof TransactionException || cause instanceof DataAccessException);
	}

	/**
	 * Create the error for a handler whose transaction was rolled back when it suspended
	 * to wait. The failure is permanent, because every further attempt would repeat the
	 * steps before the wait and lose them again.
	 */
	public static PermanentFailureException rolledBackWaitError(Suspension suspension, @Nullable Throwable cause) {
		return new PermanentFailureException(("The transaction around the wait '%s' was rolled back, with the steps "
				+ "before it; a retry repeats their work. Do not wait inside a TransactionTemplate or after a "
				+ "failed SQL statement; use @Transactional, and let SuspendExecution pass unchanged")
			.formatted(PrintableText.of(suspension.request().name())), cause);
	}

}
