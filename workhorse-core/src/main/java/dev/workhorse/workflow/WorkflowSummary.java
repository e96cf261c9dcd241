package dev.workhorse.workflow;

import org.jspecify.annotations.Nullable;

/**
 * A workflow in progress, as {@link Workflows#inProgress} lists it. Do not implement this
 * interface: later versions may add methods.
 */
public interface WorkflowSummary {

	/**
	 * Return the job that represents this workflow in a list: the oldest waiting job that
	 * no other job waits for, such as the final job of a group or the topmost parent.
	 * Pass its id to {@link dev.workhorse.operations.JobSearch#inWorkflowOf}.
	 * @return the job that the workflow is named after
	 */
	WorkflowJob job();

	/**
	 * Return whether the workflow waits for a job that needs an operator's attention.
	 * Such a job is an unresolved dead letter, has no handler, is in a paused queue, is
	 * blocked by a lingering handler (one that still runs after its attempt has ended),
	 * is retrying after three failed attempts or postponements, or is retrying or
	 * postponed with its next attempt more than a minute away. A job that waits behind
	 * another job with the same key is stuck if that other job is. A wait for a signal,
	 * an event or a due time is not stuck. In a large group, only the failed and retrying
	 * members and the next ten others are checked.
	 * @return whether it is stuck
	 */
	boolean isStuck();

	/**
	 * Return a job that the workflow waits for. If the workflow is stuck, the returned
	 * job is one of those that make it stuck. It may be a job outside the workflow, which
	 * has to finish first because it has the same key as one of the workflow's jobs.
	 * @return the awaited job, or {@code null} if it has just ended
	 */
	@Nullable WorkflowJob awaited();

}
