package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import dev.workhorse.internal.view.WorkerStatus;
import dev.workhorse.internal.worker.NodeWorker;

/**
 * The job store of an application that declares no {@link JobStores}. Each loop has its
 * own thread.
 */
final class SingleStore implements Stores {

	private final StoreDatabase database;

	private final StoreRuntime store;

	SingleStore(StoreSettings settings) {
		this.database = StoreDatabase.ofSingleStore(settings);
		this.store = new StoreRuntime(settings, this.database, null);
	}

	@Override
	public <T> T routeToCurrentStore(Class<T> api, Function<StoreRuntime, T> part) {
		return part.apply(this.store);
	}

	@Override
	public StoreRuntime current() {
		return this.store;
	}

	@Override
	public void prepareSchema() {
		this.store.prepareSchema();
	}

	@Override
	public void start(NodeWorker node) {
		this.store.start(node);
	}

	@Override
	public void stopWorker(Duration grace) {
		this.store.stopWorker(grace);
	}

	@Override
	public void stop(Duration grace) {
		stopWorker(grace);
		long deadline = StoreRuntime.deadlineAfterWorkerStop();
		this.store.finishStop(deadline);
		this.database.stopLoops(deadline);
	}

	@Override
	public WorkerStatus workerStatus(Set<String> types) {
		return this.store.workerStatus(types);
	}

	@Override
	public Map<String, String> failingLoops() {
		return this.store.failingLoops();
	}

}
