package dev.workhorse.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.loop.SharedThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for stores to start. Those that take too long continue in the background, so that
 * a database that is down does not hold up the others.
 */
final class StoreStartupWait {

	private static final Logger logger = LoggerFactory.getLogger(Workhorse.class);

	private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

	private final List<ServedStore> stores;

	/**
	 * The databases in which a schema upgrade was seen running since the last periodic
	 * check of whether to keep waiting.
	 */
	private final Set<StoreDatabase> upgradingDatabases = new HashSet<>();

	StoreStartupWait(List<ServedStore> stores) {
		this.stores = stores;
	}

	/**
	 * Wait until each job store has started or failed to start, but for ten seconds at
	 * most.
	 */
	void awaitWithTimeout() {
		long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
		this.stores.stream()
			.filter((store) -> !store.awaitFirstStartAttempt(deadline))
			.forEach(StoreStartupWait::logStillStarting);
	}

	/**
	 * Wait for the job stores to start. Wait beyond the usual ten seconds as long as a
	 * database responds and is upgrading the schema of a store, because that store cannot
	 * serve requests yet. The other stores of that database may be queued behind it.
	 */
	void awaitIncludingUpgrades() {
		List<ServedStore> starting = new ArrayList<>(this.stores);
		long reviewedAt = NodeClock.nanos();
		while (!starting.isEmpty() && !Thread.currentThread().isInterrupted()) {
			starting.get(0).awaitFirstStartAttempt(System.nanoTime() + POLL_INTERVAL.toNanos());
			starting.removeIf((store) -> store.awaitFirstStartAttempt(System.nanoTime()));
			starting.stream()
				.filter(ServedStore::isUpgrading)
				.forEach((store) -> this.upgradingDatabases.add(store.database));
			if (NodeClock.nanos() - reviewedAt >= START_TIMEOUT.toNanos()) {
				starting.stream()
					.map((store) -> store.database)
					.distinct()
					.toList()
					.forEach((database) -> stopWaitingUnlessUpgrading(database, starting));
				reviewedAt = NodeClock.nanos();
			}
		}
	}

	private void stopWaitingUnlessUpgrading(StoreDatabase database, List<ServedStore> starting) {
		List<ServedStore> own = starting.stream().filter((store) -> store.database.equals(database)).toList();
		if (this.upgradingDatabases.remove(database) && isReachable(database)) {
			logger.info("Waiting for the upgrade of job stores; {} are left in the database of '{}'", own.size(),
					own.get(0).name());
		}
		else {
			own.forEach(StoreStartupWait::logStillStarting);
			starting.removeAll(own);
		}
	}

	private static boolean isReachable(StoreDatabase database) {
		AtomicBoolean answered = new AtomicBoolean();
		SharedThreads.runUntil(System.nanoTime() + START_TIMEOUT.toNanos(), "database-check", () -> {
			try (Connection connection = database.workerConnections.getConnection()) {
				answered.set(connection.isValid((int) START_TIMEOUT.toSeconds()));
			}
			catch (SQLException | RuntimeException ex) {
				logger.debug("A database that upgrades a job store does not answer", ex);
			}
		});
		return answered.get();
	}

	private static void logStillStarting(ServedStore store) {
		logger.info("Job store '{}' is still starting", store.name());
	}

}
