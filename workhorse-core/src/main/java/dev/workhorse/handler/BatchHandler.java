package dev.workhorse.handler;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Handles several jobs of one type and queue in one call.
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
