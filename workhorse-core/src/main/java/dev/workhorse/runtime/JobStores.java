package dev.workhorse.runtime;

import java.util.Collection;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * Declares several job stores, usually one for each tenant, and connects them to the
 * application's current tenant. Provide it as a bean, or pass it to
 * {@link WorkhorseBuilder#stores(JobStores)}.
 * <p>
 * A starting node waits until each store is created or upgraded, but only ten seconds for
 * a database that does not answer. Startup fails only if all stores fail. Stores that
 * share a name or a schema do not start. If a new store has the same database name and
 * schema name as a running one, it may not start while the database of the running one is
 * down.
 * <p>
 * An {@code afterCommit} that enqueues for another store takes a second connection, so
 * stores that do this for each other can time out with full pools and lose those jobs.
 * Callbacks on the future of {@code awaitAsync} run without a current tenant.
 * <p>
 * Each worker connection caches query plans for every store. If a database hangs while
 * its handlers occupy every thread of a queue, other stores wait about three seconds plus
 * one poll interval. To keep threads free, override each store's concurrency. The
 * operators' overview of all stores waits at most 900 ms for their statistics, and shows
 * the previous statistics of a slower store. For an idle store, the health indicator and
 * the metrics cache the detected problems for a minute, and the job counts for 15
 * minutes.
 */
public interface JobStores {

	/**
	 * List the stores. Called at startup, every ten seconds, and when a call names an
	 * unknown store. If it fails, the stores stay as they are.
	 * @return the stores, with the same {@code DataSource} instances on each call
	 */
	Collection<JobStore> all();

	/**
	 * Name the store of this thread's tenant. Called for each request.
	 * @return the name, or {@code null} if the thread has no tenant
	 */
	@Nullable String current();

	/**
	 * Set the current tenant to that of the given store, call the work on this thread,
	 * and restore the previous tenant. Workhorse wraps each handler call in this method,
	 * including its interceptors and its transaction.
	 * @param <T> the type of the result
	 * @param store the name of the store
	 * @param work the work
	 * @return the result of the work
	 * @throws Exception the exception of the work, unchanged
	 */
	<T> T callIn(String store, Callable<T> work) throws Exception;

}
