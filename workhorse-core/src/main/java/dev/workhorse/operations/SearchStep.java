package dev.workhorse.operations;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The result of one bounded step of a search. Do not implement this interface: later
 * versions may add methods.
 */
public interface SearchStep {

	/**
	 * The jobs that this step found, in the order of the search. Later steps may find
	 * more even if it found none.
	 * @return the jobs
	 */
	List<SearchHit> hits();

	/**
	 * The cursor for the next step.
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
