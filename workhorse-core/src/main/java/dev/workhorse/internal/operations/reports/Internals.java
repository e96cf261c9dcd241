package dev.workhorse.internal.operations.reports;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.operations.start.JobStarts;
import dev.workhorse.internal.setup.LocalNode;
import dev.workhorse.internal.setup.NodeSetups;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.WorkerStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The starters' entry point to the internal parts of a {@code Workhorse}. That class
 * registers an accessor here, because a public method on it would be part of the API.
 * With several job stores, each call goes to the current one.
 */
public abstract class Internals {

	private static volatile @Nullable Function<Object, @Nullable Internals> accessor;

	public static synchronized void register(Function<Object, @Nullable Internals> accessor) {
		Assert.state(Internals.accessor == null, "Only Workhorse may register the accessor; use Internals.of");
		Internals.accessor = accessor;
	}

	public static Internals of(Object workhorse) {
		Internals internals = Objects.requireNonNull(accessor).apply(workhorse);
		Assert.state(internals != null,
				"The starter cannot run a mock of Workhorse; set workhorse.enabled=false, or mock Queue and Jobs instead");
		return internals;
	}

	public abstract OperatorJobs jobs();

	public abstract OperatorWorkflows workflows();

	public abstract StoreReports reports();

	public abstract JobStarts jobStarts();

	public abstract NodeSetups nodeSetups();

	public abstract LocalNode localNode();

	/**
	 * Whether a call on this thread would join an open transaction on the job database.
	 */
	public abstract boolean joinsTransaction();

	/**
	 * Return the durable listeners that nodes have stored, for an event that this thread
	 * publishes. They are at most a few seconds old while the database answers.
	 */
	public abstract List<DurableListener> storedListeners();

	/**
	 * Return stored durable listeners as they were last read, from any job store that has
	 * some. Does not use the database.
	 */
	public abstract List<DurableListener> lastReadListeners();

	/**
	 * Whether the node was started, and neither it nor its worker has been stopped since.
	 */
	public abstract boolean isRunning();

	/**
	 * Stop claiming jobs, let handlers finish within the grace period, and release the
	 * remaining jobs without counting an attempt. Callers can still enqueue jobs and wait
	 * for their results until the node stops. Does nothing if it is not started.
	 */
	public abstract void stopWorker(Duration grace);

	/**
	 * Return the status of this node's worker, at once even during a stop.
	 */
	public abstract WorkerStatus workerStatus();

	/**
	 * Return the status of this node's worker without the jobs of other stores.
	 */
	public abstract WorkerStatus workerStatus(String store);

	/**
	 * Return the last error of each background loop that has been failing for several
	 * seconds, by the loop's name.
	 */
	public abstract Map<String, String> failingLoops();

	/**
	 * Whether the application declares {@code JobStores}.
	 */
	public abstract boolean hasStores();

	/**
	 * Name the store that calls on this thread use; empty without a tenant or without
	 * {@code JobStores}.
	 */
	public abstract Optional<String> currentStore();

	/**
	 * Apply changes of {@code JobStores.all()} to this node now. Waits until removed
	 * stores have stopped, and up to ten seconds for new ones to start.
	 */
	public abstract void refreshStores();

}
