package dev.workhorse.internal.search;

import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import org.jspecify.annotations.Nullable;

/**
 * The result of one call of a search, which scans a bounded number of jobs.
 *
 * @param hits the jobs, in the order of the search
 * @param lastId the job after which the next call continues, or {@code null} if the
 * search is complete
 * @param scanned the number of scanned jobs
 */
record FoundStep(List<SearchHit> hits, @Nullable UUID lastId, int scanned) implements SearchStep {

	@Override
	public @Nullable String next() {
		return (this.lastId != null) ? this.lastId.toString() : null;
	}

}
