package dev.workhorse.internal.view;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchStep;
import org.jspecify.annotations.Nullable;

/**
 * Helps people find jobs: it counts a search by state, collapses the runs of a recurring
 * job into one hit, and suggests what to search for. Each call reads a bounded number of
 * jobs, however many are stored. Get it from {@link OperatorJobs#catalog()}.
 */
public interface JobCatalog {

	/**
	 * Count the jobs of a search by state. This reads the first 10,000 jobs in the order
	 * of the search, and all jobs of each state that has at most 10,000. A count that may
	 * have missed jobs is {@linkplain Count#isCapped() capped}.
	 * @param search the criteria
	 * @return the counts
	 */
	Counts count(SearchCriteria search);

	/**
	 * Return the next page of a {@linkplain Jobs#search search}, with similar runs of a
	 * recurring job collapsed into one hit, called a fold. Runs are similar if they have
	 * the same state and, if they have failed, the same class of error. A run in progress
	 * is never collapsed, and a fold covers only the runs of one page. If a page finds
	 * few jobs of the searched type, queue or state, it scans up to 250,000 more jobs.
	 * @param search the criteria
	 * @param after the cursor of the previous page, or {@code null} to begin
	 * @param max the maximum number of hits that are not folds, 1 to 1,000; there are up
	 * to 200 folds besides
	 * @return the hits and the next cursor
	 */
	SearchStep searchFolded(SearchCriteria search, @Nullable String after, int max);

	/**
	 * Suggest job types, queues and tags to search for. They are taken from the nodes,
	 * the recurring jobs, and the newest jobs, live jobs and dead letters.
	 * @return up to 1,000 of each
	 */
	Suggestions suggestions();

	/**
	 * The number of jobs that a search finds, by state. Each count is what the search
	 * would find if you narrowed it to that state or condition, so one job can be in
	 * several counts.
	 */
	interface Counts {

		/**
		 * Count the matching jobs in any state.
		 * @return the count
		 */
		Count all();

		/**
		 * Count the matching jobs in one state.
		 * @param state the state
		 * @return the count
		 */
		Count in(JobState state);

		/**
		 * Count the matching jobs that are {@linkplain JobSearch#waitingToRun() waiting
		 * to run}.
		 * @return the count
		 */
		Count waitingToRun();

		/**
		 * Count the matching jobs that are {@linkplain JobSearch#retrying() retrying}.
		 * @return the count
		 */
		Count retrying();

	}

	/**
	 * A count of matching jobs, which may be a lower bound if counting stopped early.
	 */
	interface Count {

		/**
		 * Return how many jobs were found.
		 * @return the number
		 */
		long jobs();

		/**
		 * Return whether counting stopped early.
		 * @return true if there may be more jobs
		 */
		boolean isCapped();

	}

	/**
	 * Job types, queues and tags to offer as search filters, the most frequent first.
	 * They come from a sample of jobs, so older jobs can have other values, even if a
	 * list is not marked as capped.
	 */
	interface Suggestions {

		/**
		 * Return the job types to suggest as search filters.
		 * @return the types
		 */
		Excerpt<String> types();

		/**
		 * Return the queues to suggest as search filters.
		 * @return their names
		 */
		Excerpt<String> queues();

		/**
		 * Return the tags to suggest as search filters.
		 * @return the tags
		 */
		Excerpt<String> tags();

	}

}
