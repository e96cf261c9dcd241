package dev.workhorse.handler;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Handles several jobs of one type and queue in one call.
 * <p>
 * Batches come from the queue's first 5,000 ready jobs, and large payloads shrink them.
 * An ordered queue contributes one job for each key. A linger lasts at most 60 seconds,
 * and adds a query to the claims of every queue. A job whose node died runs alone, and
 * one with an unreadable payload fails alone.
 * <p>
 * The shortest timeout in the batch applies, and exceeding it fails all items. The
 * handler is interrupted only once all items are cancelled. A {@code RetryLaterException}
 * postpones all items without a result. Spring's {@code Retryable} calls the handler
 * again with all items, even those that have a result.
 * <p>
 * Results beyond their share of the heap are stored at once. In a transaction, {@code
 * succeed} throws instead, which costs an attempt, and later batches are smaller.
 *
 * @param <P> the type of the payloads
 */
@FunctionalInterface
public interface BatchHandler<P extends @Nullable Object> {

	/**
	 * Handle a batch. When you return, every item without a result succeeds.
	 * @param items at least one job
	 * @throws Exception to fail every item without a result
	 */
	void handle(List<JobItem<P>> items) throws Exception;

}
