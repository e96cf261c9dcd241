package dev.workhorse.autoconfigure.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueCount;

/**
 * Finds the job states in which counting stopped early, because it reached a maximum that
 * applies to all queues together. In these states, any queue may have more jobs than were
 * counted.
 */
public final class CappedStates {

	/**
	 * If this many queues have ready jobs, further queues may be missing from the counts.
	 */
	private static final int MAX_COUNTED_READY_QUEUES = 1_000;

	private CappedStates() {
	}

	/**
	 * Find the job states in which counting stopped at its maximum.
	 * @param counts the counts of all queues
	 * @return the states whose counts may be too low
	 */
	public static Set<JobState> of(List<QueueCount> counts) {
		Set<JobState> capped = new HashSet<>();
		for (Set<JobState> together : List.of(Set.of(JobState.RUNNING), Set.of(JobState.SCHEDULED, JobState.WAITING))) {
			long jobs = counts.stream()
				.filter((count) -> together.contains(count.state()))
				.mapToLong(QueueCount::jobs)
				.sum();
			if (jobs >= OperatorJobs.COUNT_LIMIT) {
				capped.addAll(together);
			}
		}
		if (counts.stream().filter((count) -> count.state() == JobState.READY).count() >= MAX_COUNTED_READY_QUEUES) {
			capped.add(JobState.READY);
		}
		return capped;
	}

}
