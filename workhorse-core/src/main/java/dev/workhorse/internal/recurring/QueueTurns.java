package dev.workhorse.internal.recurring;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets queues take turns while more recurring jobs are due than one round takes, so that
 * those of one queue do not hold up all others. Only the thread of the
 * {@link RecurringDispatcher} uses it.
 */
final class QueueTurns {

	private final Set<String> served = new HashSet<>();

	/**
	 * The queues that have had their turn, and that the next round must skip.
	 */
	Set<String> served() {
		return Set.copyOf(this.served);
	}

	/**
	 * End the turn of the queue that had the most recurring jobs in a full round.
	 */
	void onFullRound(List<DueJob> due) {
		Map<String, Long> byQueue = due.stream()
			.collect(Collectors.groupingBy((job) -> job.job().queue(), Collectors.counting()));
		this.served.add(Collections.max(byQueue.entrySet(), Map.Entry.comparingByValue()).getKey());
	}

	/**
	 * Give all queues another turn.
	 * @return whether the last round has skipped any
	 */
	boolean restart() {
		boolean skipped = !this.served.isEmpty();
		this.served.clear();
		return skipped;
	}

}
