package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadFactory;

import dev.workhorse.Bounds;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.worker.claim.QueueSettings;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;

/**
 * How a node runs jobs.
 *
 * @param name how the node is shown to people
 * @param queues the queues it works on
 * @param lease how long a claim holds without a heartbeat
 * @param pollInterval how often to look for jobs that no wake-up has told of
 * @param maxPostponement how long a job can be postponed before that counts as attempts
 * @param handlerThreads makes the threads that handlers run on
 */
public record WorkerSettings(String name, Map<String, QueueSettings> queues, Duration lease, Duration pollInterval,
		Duration maxPostponement, ThreadFactory handlerThreads) {

	/** The payloads of claimed jobs take one part in so many of the heap. */
	private static final int HEAP_PER_CLAIMED = 16;

	/** A payload of so many bytes always comes with its claim. */
	private static final int SHORT_PAYLOAD = 2_048;

	public WorkerSettings {
		queues = Map.copyOf(queues);
		queues.keySet().forEach((queue) -> Bounds.name("queue", queue));
		between("lease", lease, Duration.ofMillis(100), Duration.ofHours(1));
		between("pollInterval", pollInterval, Duration.ofMillis(1), Duration.ofMinutes(1));
		Bounds.window("maxPostponement", maxPostponement);
	}

	private static void between(String field, Duration value, Duration least, Duration most) {
		if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
			throw new InvalidRequestException(field, "%s to %s".formatted(least, most), value.toString());
		}
	}

	/**
	 * Work on further queues, with the default settings unless they have their own.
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
	public int slots() {
		return this.queues.values().stream().mapToInt(QueueSettings::concurrency).sum();
	}

	/**
	 * How many bytes a payload may have that comes with its claim. A longer one is read
	 * when its attempt begins, so that waiting jobs take a small part of the heap.
	 */
	int longestClaimedPayload() {
		long jobs = slots() + (long) this.queues.size() * QueueDispatcher.MAX_AHEAD;
		long each = Runtime.getRuntime().maxMemory() / HEAP_PER_CLAIMED / Math.max(1, jobs);
		return (int) Math.max(SHORT_PAYLOAD, Math.min(Integer.MAX_VALUE, each));
	}

}
