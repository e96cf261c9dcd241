package dev.workhorse.handler;

import org.jspecify.annotations.Nullable;

/**
 * One job of a batch. Call {@link #succeed} or {@link #fail} at most once, from any
 * thread, before the handler returns. Results are stored after the handler returns, or
 * earlier if they are large.
 *
 * @param <P> the type of the payload
 * @see BatchHandler
 */
public interface JobItem<P extends @Nullable Object> {

	/**
	 * Return the payload of the job.
	 * @return the payload
	 */
	P payload();

	/**
	 * Return the context of this job's attempt. In a batch, you cannot use it to sleep or
	 * wait.
	 * @return the context
	 */
	JobContext context();

	/**
	 * Let this job succeed. If the result cannot be stored, the job fails instead. If you
	 * call this in a transaction that is then rolled back, the item has no result again,
	 * and fails unless you give it another.
	 * @param result the result, {@code null} for none
	 * @throws IllegalStateException if the item already has a result, or the batch
	 * handler has already returned
	 */
	void succeed(@Nullable Object result);

	/**
	 * Fail this attempt, as if a handler of this job alone had thrown the error.
	 * @param error the error
	 * @throws IllegalStateException if the item already has a result, or the batch
	 * handler has already returned
	 */
	void fail(Throwable error);

}
