package dev.workhorse.internal.worker.attempt;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.handler.JobItem;
import org.jspecify.annotations.Nullable;

/**
 * An attempt as a batch handler sees it, and the result that the handler gives it.
 */
final class BatchItem implements JobItem<@Nullable Object> {

	private static final String IN_FAILED_TRANSACTION = "25P02";

	/** Causes may form a cycle. */
	private static final int MAX_CAUSES = 20;

	private final Attempt attempt;

	private volatile @Nullable Object payload;

	private boolean decided;

	private boolean closed;

	private @Nullable String result;

	private @Nullable Throwable error;

	BatchItem(Attempt attempt) {
		this.attempt = attempt;
	}

	/**
	 * Read the payload, or fail.
	 */
	void read(Function<Attempt, @Nullable Object> payloads) {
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
	public Attempt context() {
		return this.attempt;
	}

	@Override
	public synchronized void succeed(@Nullable Object result) {
		requireOpen();
		try {
			this.result = (result != null) ? this.attempt.write("result", result) : null;
		}
		catch (RuntimeException ex) {
			this.error = ex;
		}
		this.decided = true;
	}

	@Override
	public synchronized void fail(Throwable error) {
		requireOpen();
		this.error = Objects.requireNonNull(error, "'error' must not be null");
		this.decided = true;
	}

	private void requireOpen() {
		if (this.decided || this.closed) {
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

	synchronized boolean isDecided() {
		return this.decided;
	}

	synchronized boolean hasFailed() {
		return this.error != null;
	}

	/**
	 * Whether the item failed because an earlier statement had aborted the transaction.
	 */
	synchronized boolean foundTransactionAborted() {
		return Stream.iterate(this.error, Objects::nonNull, Throwable::getCause)
			.limit(MAX_CAUSES)
			.anyMatch((cause) -> cause instanceof SQLException sql && IN_FAILED_TRANSACTION.equals(sql.getSQLState()));
	}

	/**
	 * Fail the item, whatever the handler has said.
	 */
	synchronized void overrule(Throwable error) {
		this.error = error;
	}

	synchronized AttemptResult result(Duration duration) {
		return (this.error != null) ? RetryDecision.after(this.error, this.attempt, duration)
				: AttemptResult.succeeded(this.attempt, this.result, duration);
	}

	@Override
	public String toString() {
		return this.attempt.toString();
	}

}
