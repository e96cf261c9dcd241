package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import dev.workhorse.internal.view.WorkerStatus;
import dev.workhorse.internal.worker.NodeWorker;

/**
 * The job stores behind a {@link Workhorse}: a single one, or those that the application
 * declares.
 */
interface Stores {

	/**
	 * Return an implementation of an interface that calls the current store.
	 */
	<T> T routeToCurrentStore(Class<T> api, Function<StoreRuntime, T> part);

	/**
	 * Return the job store of the calling thread's tenant, or the only store.
	 */
	StoreRuntime current();

	void prepareSchema();

	void start(NodeWorker node);

	void stopWorker(Duration grace);

	void stop(Duration grace);

	WorkerStatus workerStatus(Set<String> types);

	Map<String, String> failingLoops();

}
