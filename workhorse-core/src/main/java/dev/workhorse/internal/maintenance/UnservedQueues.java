package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.view.WorkerNode;

/**
 * Warns of queues that a worker's handlers name, but that no live node works on.
 */
public final class UnservedQueues {

	/** Workers of different queues start in any order, and restart during a rollout. */
	private static final Duration GRACE = Duration.ofMinutes(1);

	private final Map<String, String> typeByQueue;

	private final Supplier<List<WorkerNode>> liveWorkers;

	private final SetupWarnings warnings;

	private final Map<String, Long> unservedSinceNanos = new HashMap<>();

	/**
	 * Create the check.
	 * @param typeByQueue the queues that this worker leaves to others, each with a job
	 * type that names it
	 */
	public UnservedQueues(Map<String, String> typeByQueue, Supplier<List<WorkerNode>> liveWorkers,
			SetupWarnings warnings) {
		this.typeByQueue = typeByQueue;
		this.liveWorkers = liveWorkers;
		this.warnings = warnings;
	}

	public void check() {
		if (this.typeByQueue.isEmpty()) {
			return;
		}
		Set<String> unserved = new TreeSet<>(this.typeByQueue.keySet());
		this.liveWorkers.get().forEach((worker) -> worker.queues().forEach(unserved::remove));
		this.unservedSinceNanos.keySet().retainAll(unserved);
		this.warnings.retainOnly(SetupWarning.UNSERVED_QUEUE, unserved);
		long now = NodeClock.nanos();
		for (String queue : unserved) {
			long since = this.unservedSinceNanos.computeIfAbsent(queue, (same) -> now);
			if (now - since >= GRACE.toNanos()) {
				this.warnings.reportOnce(SetupWarning.UNSERVED_QUEUE, queue,
						"Jobs of type '{}' go to the queue '{}', but no live node works on it. "
								+ "Set workhorse.worker.queues[{}].concurrency above 0 on a node with that handler",
						this.typeByQueue.get(queue), queue, queue);
			}
		}
	}

}
