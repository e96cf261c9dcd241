package dev.workhorse.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.worker.NodeWorker;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes the job stores of this node to match the application's list. No
 * database is accessed while this object's monitor is held, except in manual mode, where
 * jobs run on the caller's thread.
 */
final class StoreRegistry {

	/** How long the handlers of a removed store may still run. */
	private static final Duration REMOVAL_GRACE = Duration.ofSeconds(20);

	private final StoreSettings settings;

	private final Map<String, ServedStore> storesByName = new ConcurrentHashMap<>();

	private final Map<DataSource, StoreDatabase> databases = new HashMap<>();

	/** Stores that are stopping, and still need their database. */
	private final Set<ServedStore> closingStores = new HashSet<>();

	private final Set<CompletableFuture<Void>> pendingStops = ConcurrentHashMap.newKeySet();

	/**
	 * Keeps two job stores from using the same schema of the same database.
	 */
	private final StoreLocations locations;

	/**
	 * Numbers each reading of the application's list of job stores, so that a slow, older
	 * reading cannot overwrite a newer one.
	 */
	private final AtomicLong lastListingNumber = new AtomicLong();

	private Set<String> reportedConflicts = Set.of();

	/**
	 * The sequence number of the latest reading of the application's list of job stores
	 * that has taken effect.
	 */
	private long lastAppliedListingNumber;

	private @Nullable NodeWorker nodeWorker;

	private boolean stopping;

	private boolean stopped;

	StoreRegistry(StoreSettings settings) {
		this.settings = settings;
		this.locations = new StoreLocations(settings, (store) -> store.equals(find(store.name())));
	}

	@Nullable ServedStore find(String name) {
		return this.storesByName.get(name);
	}

	synchronized @Nullable ServedStore findClosing(String name) {
		return this.closingStores.stream().filter((store) -> store.name().equals(name)).findAny().orElse(null);
	}

	List<ServedStore> all() {
		return this.storesByName.values().stream().sorted(Comparator.comparing(ServedStore::name)).toList();
	}

	void refresh(JobStores declaration) {
		long listing = this.lastListingNumber.incrementAndGet();
		applyListing(listing, StoreListing.of(declaration.all(), this.settings));
	}

	/**
	 * Read the application's list again for a store that is not open.
	 * @return {@code null} if the list does not have it
	 */
	@Nullable ServedStore refreshAndFind(JobStores declaration, String name) {
		long listing = this.lastListingNumber.incrementAndGet();
		StoreListing declared = StoreListing.of(declaration.all(), this.settings);
		synchronized (this) {
			applyListing(listing, declared);
			ServedStore store = find(name);
			if (store == null && this.stopping
					&& declared.stores().stream().map(JobStore::name).anyMatch(name::equals)) {
				throw new JobStoreException(
						"Job store '%s' cannot be opened while this node is stopping; try again later".formatted(name),
						null);
			}
			return store;
		}
	}

	/**
	 * Open and close job stores to match the application's list, unless a newer reading
	 * of that list has already been applied or the node is stopping.
	 */
	private synchronized void applyListing(long listing, StoreListing declared) {
		if (listing < this.lastAppliedListingNumber || this.stopping) {
			return;
		}
		this.lastAppliedListingNumber = listing;
		for (ServedStore store : all()) {
			// Reopen a store that was refused, if its conflict (a duplicate name or
			// schema) has changed or is gone. A store that was added before a conflict
			// arose keeps running.
			boolean conflictChanged = store.conflictMessage != null
					&& !store.conflictMessage.equals(declared.conflicts().get(store.name()));
			if (conflictChanged || !declared.stores().contains(store.declaration)) {
				close(store, REMOVAL_GRACE);
				this.storesByName.remove(store.name());
			}
		}
		for (JobStore store : declared.stores()) {
			if (find(store.name()) == null) {
				add(store, declared.conflicts().get(store.name()));
			}
		}
		warnOfNewConflicts(Set.copyOf(declared.conflicts().values()));
	}

	private void warnOfNewConflicts(Set<String> current) {
		current.stream()
			.filter((conflict) -> !this.reportedConflicts.contains(conflict))
			.forEach((conflict) -> SetupWarnings.shared()
				.report(SetupWarning.STORE_CONFLICT,
						"Two job stores have the same name or schema, and the log names them: {}",
						SetupWarnings.logOnly(conflict)));
		this.reportedConflicts = current;
	}

	private void add(JobStore declared, @Nullable String conflict) {
		StoreDatabase database = this.databases.computeIfAbsent(this.settings.dataSourceOf(declared),
				(source) -> (this.stopped) ? StoreDatabase.withoutWorker(source)
						: StoreDatabase.ofDeclaredStores(this.settings, source));
		ServedStore store = new ServedStore(declared, database, this.settings, conflict, this.locations::reserveSchema);
		this.storesByName.put(store.name(), store);
		if (this.nodeWorker != null) {
			start(store, this.nodeWorker);
		}
	}

	private void start(ServedStore store, NodeWorker node) {
		if (!this.settings.manualMode || !store.start(node)) {
			store.startInBackground(node, Duration.ZERO);
		}
	}

	synchronized void start(NodeWorker node) {
		if (this.stopped) {
			// Discard the job stores that requests opened while the node was stopped,
			// because they lack the worker's connection pool.
			this.storesByName.clear();
			this.databases.clear();
			this.stopped = false;
		}
		this.nodeWorker = node;
		all().forEach((store) -> start(store, node));
	}

	/**
	 * Stop the workers of all job stores, but keep the stores open, so that callers can
	 * still enqueue jobs and wait for results.
	 */
	void stopWorkers(Duration grace) {
		synchronized (this) {
			this.nodeWorker = null;
			all().forEach((store) -> stopInBackground(() -> store.stopWorker(grace)));
		}
		awaitClosed();
	}

	void stop(Duration grace) {
		synchronized (this) {
			this.nodeWorker = null;
			this.stopping = true;
			all().forEach((store) -> close(store, grace));
		}
		awaitClosed();
		markStopped();
	}

	private synchronized void markStopped() {
		this.stopping = false;
		this.stopped = true;
	}

	private void close(ServedStore store, Duration grace) {
		this.closingStores.add(store);
		stopInBackground(() -> {
			long deadline = StoreRuntime.deadlineAfterWorkerStop();
			try {
				store.stopWorker(grace);
				deadline = StoreRuntime.deadlineAfterWorkerStop();
				store.finishStop(deadline);
			}
			finally {
				for (StoreDatabase unused : forgetAndFindUnusedDatabases(store)) {
					unused.close(deadline);
				}
			}
		});
	}

	// Stop each job store on its own thread, so that the stores' grace periods run at the
	// same time.
	private void stopInBackground(Runnable stop) {
		this.pendingStops.removeIf(CompletableFuture::isDone);
		this.pendingStops
			.add(CompletableFuture.runAsync(stop, (task) -> SharedThreads.newThread("stores-stop", task).start()));
	}

	/**
	 * Forget a store that has stopped, and return the databases that are no longer used.
	 */
	private synchronized List<StoreDatabase> forgetAndFindUnusedDatabases(ServedStore store) {
		this.closingStores.remove(store);
		if (this.stopping && this.closingStores.isEmpty()) {
			// Clear the job stores only after the last one has stopped, because until
			// then a running handler could still enqueue in any of them.
			this.storesByName.clear();
			// Let requests reopen their stores at once, because closing a pool takes
			// time.
			markStopped();
		}
		this.locations.release(store);
		List<StoreDatabase> unused = new ArrayList<>(this.databases.values());
		this.storesByName.values().forEach((other) -> unused.remove(other.database));
		this.closingStores.forEach((other) -> unused.remove(other.database));
		this.databases.values().removeAll(unused);
		return unused;
	}

	void awaitClosed() {
		List.copyOf(this.pendingStops).forEach(CompletableFuture::join);
	}

}
