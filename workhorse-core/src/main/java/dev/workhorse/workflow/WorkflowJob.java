package dev.workhorse.workflow;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * A job of a workflow, with the reason why it waits or has failed. Do not implement this
 * interface: later versions may add methods.
 */
public interface WorkflowJob {

	/**
	 * Return the id of the job.
	 * @return the id
	 */
	UUID id();

	/**
	 * Return the queue of the job.
	 * @return the queue
	 */
	String queue();

	/**
	 * Return the type of the job.
	 * @return the type
	 */
	String type();

	/**
	 * Return the state of the job.
	 * @return the state
	 */
	JobState state();

	/**
	 * Return when the job was enqueued.
	 * @return the time at which it was created
	 */
	Instant createdAt();

	/**
	 * Return the reasons why the job is blocked from running, such as a paused queue or
	 * an unfinished prerequisite.
	 * @return the reasons
	 */
	List<JobHold> holds();

	/**
	 * Return the class of the exception, if the job has failed or is retrying.
	 * @return the class name, or {@code null} if the job has no such error
	 */
	@Nullable String errorType();

	/**
	 * Return the first 500 characters of the error message, or of the reason why the job
	 * was cancelled.
	 * @return the message, or {@code null} if there is neither
	 */
	@Nullable String errorMessage();

}
