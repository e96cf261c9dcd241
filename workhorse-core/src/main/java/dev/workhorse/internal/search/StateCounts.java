package dev.workhorse.internal.search;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.operations.Internal;
import dev.workhorse.operations.JobCatalog.Count;
import dev.workhorse.operations.JobState;

/**
 * Adds up the labels of {@code group-by-state.sql} in the way that searches select them.
 *
 * @param jobs the number of jobs by label
 * @param capped the labels that may have more
 */
record StateCounts(Map<String, Long> jobs, Set<String> capped) implements Internal.CatalogCounts {

	/** A job that is claimed ahead is both ready and running. */
	private static final String AHEAD = "ahead";

	@Override
	public Count all() {
		return sum(Stream.concat(Stream.of(JobState.values()).map(JobState::label), Stream.of(AHEAD))
			.toArray(String[]::new));
	}

	@Override
	public Count in(JobState state) {
		return (state == JobState.READY || state == JobState.RUNNING) ? sum(state.label(), AHEAD) : sum(state.label());
	}

	@Override
	public Count waitingToRun() {
		return sum(JobState.SCHEDULED.label(), JobState.READY.label(), JobState.WAITING.label(), AHEAD);
	}

	@Override
	public Count retrying() {
		return sum("retrying");
	}

	private Count sum(String... labels) {
		return new Sum(Stream.of(labels).mapToLong((label) -> this.jobs.getOrDefault(label, 0L)).sum(),
				Stream.of(labels).anyMatch(this.capped::contains));
	}

	private record Sum(long jobs, boolean isCapped) implements Internal.CatalogCount {
	}

}
