package dev.workhorse.operations;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * One page of search results. Each page, called a step, scans a limited number of jobs.
 * Do not implement this interface: later versions may add methods.
 */
public interface SearchStep {

	/**
	 * The jobs on this page of results, in the order of the search. Later pages may have
	 * more even if this one is empty.
	 * @return the jobs
	 */
	List<SearchHit> hits();

	/**
	 * The cursor for the next page (step) of the search.
	 * @return the cursor, or {@code null} if the search is complete
	 */
	@Nullable String next();

	/**
	 * How many jobs this step (one page of the search) has examined, whether or not they
	 * matched.
	 * @return at most 10,000
	 */
	int scanned();

}
