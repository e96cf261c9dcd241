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
	 * Return its queue.
	 * @return the queue
	 */
	String queue();

	/**
	 * Return its type.
	 * @return the type
	 */
	String type();

	/**
	 * Return its state.
	 * @return the state
	 */
	JobState state();

	/**
	 * Return when it was accepted.
	 * @return the time of acceptance
	 */
	Instant createdAt();

	/**
	 * Return what keeps it from running, as in its diagnosis.
	 * @return the holds
	 */
	List<JobHold> holds();

	/**
	 * Return the class of the exception, if it has failed or is retrying.
	 * @return the class name, or {@code null}
	 */
	@Nullable String errorType();

	/**
	 * Return the first 500 characters of the message, or of the reason why it was
	 * cancelled.
	 * @return the message, or {@code null}
	 */
	@Nullable String errorMessage();

}
