package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.observation.FailedAttempts;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener;

/**
 * Counts this node's busy slots and recent attempts for one job store. The counts stay in
 * memory until the heartbeat stores them, so they cost no statement.
 */
final class WorkloadCounter implements WorkhorseListener {

	private static final Duration WINDOW = Duration.ofMinutes(5);

	/** Attempts that end within this time of each other leave the window together. */
	private static final Duration BUCKET_LENGTH = Duration.ofSeconds(15);

	private final Deque<Bucket> buckets = new ArrayDeque<>();

	@Override
	public void onAttemptEnd(AttemptEnded ended) {
		if (ended.outcome() == AttemptOutcome.SUCCEEDED) {
			add(ended.type(), new Tally(1, 0));
		}
		else if (FailedAttempts.includes(ended)) {
			add(ended.type(), new Tally(0, 1));
		}
	}

	private synchronized void add(String type, Tally tally) {
		if (this.buckets.isEmpty() || this.buckets.getLast().isOlderThan(BUCKET_LENGTH)) {
			removeOldBuckets();
			this.buckets.addLast(new Bucket(NodeClock.nanos(), new HashMap<>()));
		}
		this.buckets.getLast().byType().merge(type, tally, Tally::plus);
	}

	private void removeOldBuckets() {
		this.buckets.removeIf((bucket) -> bucket.isOlderThan(WINDOW));
	}

	private synchronized Map<String, Tally> recentAttemptsByType() {
		removeOldBuckets();
		Map<String, Tally> sums = new HashMap<>();
		this.buckets
			.forEach((bucket) -> bucket.byType().forEach((type, tally) -> sums.merge(type, tally, Tally::plus)));
		return sums;
	}

	/**
	 * Return the value for the column {@code worker.workload}.
	 */
	String toJson(Collection<QueueDispatcher> queues) {
		ObjectNode json = JsonNodeFactory.instance.objectNode()
			.put("slots", queues.stream().mapToInt(QueueDispatcher::slots).sum())
			.put("busy", queues.stream().mapToInt(WorkloadCounter::busySlots).sum());
		ArrayNode filled = json.putArray("filledByOtherStores");
		queues.stream().filter(QueueDispatcher::isFilledByOtherStores).map(QueueDispatcher::queue).forEach(filled::add);
		ArrayNode attempts = json.putArray("attempts");
		recentAttemptsByType().forEach((type, tally) -> attempts.addObject()
			.put("type", type)
			.put("succeeded", tally.succeeded())
			.put("failed", tally.failed()));
		return json.toString();
	}

	// Jobs in flight include those that were claimed ahead of a free slot.
	private static int busySlots(QueueDispatcher queue) {
		return Math.min(queue.inFlight(), queue.slots());
	}

	private record Bucket(long start, Map<String, Tally> byType) {

		boolean isOlderThan(Duration age) {
			return NodeClock.nanos() - this.start > age.toNanos();
		}

	}

	private record Tally(long succeeded, long failed) {

		Tally plus(Tally other) {
			return new Tally(this.succeeded + other.succeeded, this.failed + other.failed);
		}

	}

}
