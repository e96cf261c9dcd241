package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobItem;
import dev.workhorse.internal.handler.Rollbacks;
import dev.workhorse.internal.json.ReadBack.Form;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.RetryDecision;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * An attempt as a batch handler sees it, and the result that the handler gives it.
 */
final class BatchItem implements JobItem<@Nullable Object> {

	private final Attempt attempt;

	private final BatchResults results;

	private volatile @Nullable Object payload;

	private boolean hasResult;

	private boolean closed;

	/** Whether the item's success was undone, because its transaction rolled back. */
	private boolean rolledBack;

	private @Nullable Form result;

	private @Nullable Throwable error;

	BatchItem(Attempt attempt, BatchResults results) {
		this.attempt = attempt;
		this.results = results;
	}

	/**
	 * Read the payload. If that throws, fail this item.
	 */
	void readPayload(Function<Attempt, @Nullable Object> payloads) {
		try {
			this.payload = payloads.apply(this.attempt);
		}
		catch (RuntimeException | Error ex) {
			fail(ex);
		}
	}

	@Override
	@SuppressWarnings("NullAway") // it does not see that the type argument is nullable
	public @Nullable Object payload() {
		return this.payload;
	}

	@Override
	public JobContext context() {
		return this.attempt.context();
	}

	Attempt attempt() {
		return this.attempt;
	}

	@Override
	public void succeed(@Nullable Object result) {
		Form overflow = storeSuccess(result);
		if (overflow != null) {
			this.results.recordNow(this.attempt, overflow);
		}
	}

	/**
	 * Mark this item as succeeded, and keep its result in memory if the batch's budget
	 * allows.
	 * @return {@code null} normally; the result as JSON text if it exceeds the budget, so
	 * that the caller must store it now
	 */
	private synchronized @Nullable Form storeSuccess(@Nullable Object result) {
		requireOpen();
		Form form;
		try {
			form = ResultJson.of(this.attempt, result);
		}
		catch (RuntimeException ex) {
			fail(ex);
			return null;
		}
		boolean transactional = this.attempt.definition().transactional();
		boolean inTransaction = TransactionSynchronizationManager.isActualTransactionActive();
		if (form != null && !this.results.tryReserveMemory(form.json())) {
			if (transactional || inTransaction) {
				throw this.results.resultTooLargeError(form.json());
			}
			this.hasResult = true;
			return form;
		}
		if (!transactional && inTransaction && TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new UndoOnRollback());
			// Also register with Workhorse's own rollback callback. Unlike the
			// synchronization above, it notices a rollback to a savepoint, and a commit
			// that PostgreSQL turns into a rollback.
			this.attempt.context().afterRollback(this::undoSuccess);
		}
		this.result = form;
		this.hasResult = true;
		return null;
	}

	private synchronized void undoSuccess() {
		if (this.error != null) {
			return;
		}
		this.rolledBack = true;
		this.hasResult = false;
		this.result = null;
	}

	@Override
	public synchronized void fail(Throwable error) {
		requireOpen();
		this.error = Objects.requireNonNull(error, "'error' must not be null");
		this.hasResult = true;
		rememberLogContext();
		// If the error asks to pause the queue, note that now, because a timeout or a
		// shutdown would discard the results of the batch.
		RetryDecision.noteQueuePauseRequest(error, this.attempt);
	}

	/**
	 * Remember the MDC of this thread, for the line that logs a failure.
	 */
	void rememberLogContext() {
		this.attempt.notes().rememberContextAtFailure();
	}

	/**
	 * Throw if the item already has a result, or the handler may no longer give it one.
	 */
	private void requireOpen() {
		if (this.hasResult || this.closed) {
			throw new IllegalStateException(
					"Job %s already has a result; call succeed or fail once, before the handler returns"
						.formatted(this.attempt.jobId()));
		}
	}

	/**
	 * Accept no further result from the handler.
	 */
	synchronized void close() {
		this.closed = true;
	}

	synchronized boolean hasResult() {
		return this.hasResult;
	}

	synchronized boolean hasFailed() {
		return this.error != null;
	}

	/**
	 * Whether the item has failed, or a rollback has undone its success.
	 */
	synchronized boolean isUnsuccessful() {
		return this.error != null || (this.rolledBack && !this.hasResult);
	}

	/**
	 * Whether the item failed because an earlier statement had aborted the transaction.
	 */
	synchronized boolean foundTransactionAborted() {
		return this.error != null && Rollbacks.isCausedByAbortedTransaction(this.error);
	}

	/**
	 * Fail the item, even if the handler has given it a result.
	 */
	synchronized void overrideWithFailure(Throwable error) {
		this.error = error;
		RetryDecision.noteQueuePauseRequest(error, this.attempt);
	}

	synchronized AttemptResult result(Duration duration) {
		if (isUnsuccessful() && this.error == null) {
			this.error = new UnexpectedRollbackException("The item succeeded in a transaction that was then rolled "
					+ "back; call fail, or call succeed after the commit");
		}
		return (this.error != null) ? RetryDecision.resultOfFailure(this.error, this.attempt, duration)
				: AttemptResult.returned(this.attempt, this.result, duration);
	}

	@Override
	public String toString() {
		return this.attempt.toString();
	}

	/**
	 * Undoes the item's success if the handler's own transaction, in which
	 * {@code succeed} was called, does not commit.
	 */
	private final class UndoOnRollback implements TransactionSynchronization {

		@Override
		public void afterCompletion(int status) {
			if (status != STATUS_COMMITTED) {
				undoSuccess();
			}
		}

	}

}
