package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.JobSearch;
import org.jspecify.annotations.Nullable;

/**
 * Jobs of one type whose last error has the same class and root cause. Only Workhorse
 * implements this interface.
 */
public interface ErrorGroup {

	/**
	 * Return the job type.
	 * @return the type
	 */
	String type();

	/**
	 * Return the error name to pass to a filter, such as {@link JobSearch#withError}, to
	 * select exactly this exception class and root cause.
	 * @return the name, or {@code null} if no error is stored
	 */
	@Nullable String errorName();

	/**
	 * Return the class of the exception.
	 * @return the full class name, or {@code null} if no error is stored
	 */
	@Nullable String errorType();

	/**
	 * Return the class of the root cause.
	 * @return the simple class name, or {@code null} if there is no cause
	 */
	@Nullable String cause();

	/**
	 * Return the message of the latest error.
	 * @return the message, or {@code null} if there is none
	 */
	@Nullable String errorMessage();

	/**
	 * Return the size of the group.
	 * @return the number of jobs
	 */
	long jobs();

	/**
	 * Count the dead letters that cannot be retried because of a failure handler (code
	 * that runs when a job fails permanently). That handler has either undone steps of
	 * the job or of one of its ancestors, or has not finished yet.
	 * @return the number of jobs
	 */
	long heldByFailureHandler();

	/**
	 * Return the highest attempt count among these jobs.
	 * @return the highest number of a failed attempt; 0 if the jobs were only postponed
	 */
	int highestAttempt();

	/**
	 * Return the highest count of postponements among these jobs.
	 * @return the count; 0 for dead letters, and if each job has failed since its last
	 * postponement
	 */
	long highestPostponements();

	/**
	 * Return when the failures began.
	 * @return the time of the first failure
	 */
	Instant firstAt();

	/**
	 * Return when a job last failed.
	 * @return the time of the latest failure
	 */
	Instant latestAt();

	/**
	 * Return the job that failed last.
	 * @return its id
	 */
	UUID latestJob();

	/**
	 * Return when the next retry is due.
	 * @return the time, or {@code null} if none is scheduled
	 */
	@Nullable Instant nextAttemptAt();

	/**
	 * Count the failed attempts of these jobs in each of the last 60 minutes.
	 * @return the counts, oldest first; empty for dead letters and jobs that a newer job
	 * has replaced
	 */
	List<Long> failedAttempts();

}
