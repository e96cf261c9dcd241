package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.concurrent.CancellationException;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.observation.Causes;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stops the handler of one attempt at a step, and remembers why. A handler that catches
 * the {@link Halt} can neither commit, take a further step nor succeed.
 */
public final class Halts {

	/** How long a held job waits before it looks for other code. */
	private static final Duration HOLD_DELAY = Duration.ofMinutes(1);

	private volatile @Nullable RuntimeException reason;

	private volatile @Nullable Hold hold;

	private boolean handlerHasEnded;

	/**
	 * End the attempt with an exception.
	 * @return the error that the step must throw
	 */
	Halt halt(RuntimeException reason) {
		this.reason = reason;
		Halt halt = new Halt(reason);
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					// A transaction that outlasts the handler is that of a test.
					if (!Halts.this.handlerHasEnded) {
						throw halt;
					}
				}

			});
		}
		return halt;
	}

	/**
	 * Postpone the job until other code is deployed.
	 * @return the error that the step must throw
	 */
	Halt hold(Hold hold) {
		RetryLaterException later = RetryLaterException.withoutAttempt(PrintableText.of(hold.message()), HOLD_DELAY);
		later.initCause(new StepMismatchException(hold.message()));
		this.hold = hold;
		return halt(later);
	}

	/**
	 * Refuse a step after a halt. A cancelled handler may still clean up.
	 */
	void refuseStepIfHalted() {
		RuntimeException earlier = this.reason;
		if (earlier != null && !(earlier instanceof CancellationException)) {
			throw halt(earlier);
		}
	}

	/**
	 * Note that the handler has returned or thrown.
	 * @return the exception that the attempt must end with, {@code null} if no step has
	 * stopped the handler
	 */
	public @Nullable RuntimeException endHandler() {
		this.handlerHasEnded = true;
		return this.reason;
	}

	/**
	 * Whether an attempt that ends with this error holds its job.
	 */
	public boolean isHold(Throwable error) {
		RuntimeException later = this.reason;
		return this.hold != null && later != null && Causes.isOrWraps(error, later);
	}

	void addToErrorJson(Throwable error, ObjectNode stored) {
		Hold held = this.hold;
		if (held != null && isHold(error)) {
			held.addTo(stored);
		}
	}

}
