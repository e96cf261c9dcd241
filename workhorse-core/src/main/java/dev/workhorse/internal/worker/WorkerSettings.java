package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadFactory;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.worker.claim.QueueSettings;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;

/**
 * How a node runs jobs.
 *
 * @param name how the node is shown to people
 * @param queues the queues it works on
 * @param lease how long a claim stays valid without a heartbeat
 * @param pollInterval how often to look for jobs that no notification has announced
 * @param maxPostponement how long a job can be postponed before its postponements count
 * as attempts
 * @param handlerThreads makes the threads that handlers run on
 */
public record WorkerSettings(String name, Map<String, QueueSettings> queues, Duration lease, Duration pollInterval,
		Duration maxPostponement, ThreadFactory handlerThreads) {

	/**
	 * The heap's size is divided by this number to get the memory for the payloads of
	 * claimed jobs.
	 */
	private static final int CLAIMED_PAYLOAD_HEAP_DIVISOR = 16;

	/**
	 * A payload of up to this many bytes is always read by the statement that claims its
	 * job, instead of when its attempt begins.
	 */
	private static final int ALWAYS_CLAIMED_PAYLOAD_BYTES = 2_048;

	public WorkerSettings {
		queues = Map.copyOf(queues);
		queues.keySet().forEach((queue) -> Bounds.name("queue", queue));
		requireBetween("lease", lease, Duration.ofMillis(100), Duration.ofHours(1));
		requireBetween("pollInterval", pollInterval, Duration.ofMillis(1), Duration.ofMinutes(1));
		maxPostponement = Bounds.window("maxPostponement", maxPostponement);
	}

	private static void requireBetween(String field, Duration value, Duration min, Duration max) {
		if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
			throw new InvalidRequestException(field, "%s to %s".formatted(min, max), value.toString());
		}
	}

	/**
	 * Return a copy that also processes the given queues. Those that have no settings yet
	 * get the default settings.
	 */
	public WorkerSettings alsoWorkingOn(Collection<String> names) {
		Map<String, QueueSettings> all = new HashMap<>(this.queues);
		names.forEach((queue) -> all.putIfAbsent(queue, QueueSettings.DEFAULTS));
		return new WorkerSettings(this.name, all, this.lease, this.pollInterval, this.maxPostponement,
				this.handlerThreads);
	}

	/**
	 * How many jobs run at once.
	 */
	public int totalConcurrency() {
		return this.queues.values().stream().mapToInt(QueueSettings::concurrency).sum();
	}

	/**
	 * The size in bytes of the longest payload that is read by the statement that claims
	 * its job. A longer payload is read when its attempt begins, so that waiting jobs
	 * take a small part of the heap.
	 */
	int maxClaimedPayloadBytes() {
		long jobs = totalConcurrency() + (long) this.queues.size() * QueueDispatcher.MAX_PREFETCHED_JOBS;
		long each = Runtime.getRuntime().maxMemory() / CLAIMED_PAYLOAD_HEAP_DIVISOR / Math.max(1, jobs);
		return (int) Math.max(ALWAYS_CLAIMED_PAYLOAD_BYTES, Math.min(Integer.MAX_VALUE, each));
	}

}
