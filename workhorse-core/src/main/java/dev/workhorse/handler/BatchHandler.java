package dev.workhorse.handler;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Handles several jobs of one type and queue in one call.
 * <p>
 * A batch is formed from the queue's first 5,000 ready jobs, and is smaller if the
 * payloads are large. In an ordered queue, a batch has at most one job for each
 * concurrency key. Due jobs can wait up to 60 seconds for a batch to fill
 * ({@link JobHandler#linger()}), which adds a query to the claims of every queue. A job
 * whose node died during an attempt runs in a batch of its own. A job with an unreadable
 * payload fails without affecting the others.
 * <p>
 * The shortest timeout in the batch applies, and exceeding it fails all items. The
 * handler is interrupted only once all items are cancelled. A {@code RetryLaterException}
 * postpones all items without a result. Spring's {@code Retryable} calls the handler
 * again with all items, even those that have a result.
 * <p>
 * Results are kept in memory until the call ends. If they exceed the part of the heap
 * that is reserved for them, they are stored at once. Inside a transaction,
 * {@code succeed} throws instead, which costs an attempt, and later batches are smaller.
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
