package dev.workhorse.workflow;

/**
 * The members of a group, or the prerequisites of a job, counted by state. Do not
 * implement this interface: later versions may add methods.
 */
public interface GroupProgress {

	/**
	 * Count all jobs.
	 * @return the sum of the other counts
	 */
	int total();

	/**
	 * Count the jobs that have not ended, including those that will be retried.
	 * @return the number of jobs
	 */
	int pending();

	/**
	 * Count the jobs that succeeded.
	 * @return the number of jobs
	 */
	int succeeded();

	/**
	 * Count the members or prerequisites that have failed permanently (dead letters).
	 * @return the number of jobs
	 */
	int failed();

	/**
	 * Count the jobs that were cancelled.
	 * @return the number of jobs
	 */
	int cancelled();

	/**
	 * Count the members or prerequisites that are no longer stored, because they were
	 * purged (deleted from their queue).
	 * @return the number of jobs
	 */
	int removed();

}
