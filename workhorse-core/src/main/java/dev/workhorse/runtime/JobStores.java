package dev.workhorse.runtime;

import java.util.Collection;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * Declares several job stores, usually one for each tenant, and connects them to the
 * application's current tenant. Provide it as a bean, or pass it to
 * {@link WorkhorseBuilder#stores(JobStores)}.
 */
public interface JobStores {

	/**
	 * List the stores. Called at startup, every ten seconds, for an unknown store and by
	 * {@link Workhorse#refreshStores()}. If it fails, the stores stay as they are.
	 * @return the stores, with the same {@code DataSource} instances on each call
	 */
	Collection<JobStore> all();

	/**
	 * Name the store of this thread's tenant. Called for each request.
	 * @return the name, or {@code null} if the thread has no tenant
	 */
	@Nullable String current();

	/**
	 * Make a store the current one, call the work on this thread, and restore the
	 * previous state. It surrounds each handler with its interceptors and its
	 * transaction.
	 * @param <T> the type of the result
	 * @param store the name of the store
	 * @param work the work
	 * @return the result of the work
	 * @throws Exception the exception of the work, unchanged
	 */
	<T> T callIn(String store, Callable<T> work) throws Exception;

}
