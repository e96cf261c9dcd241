package dev.workhorse.workflow;

import org.jspecify.annotations.Nullable;

/**
 * A workflow in progress, as {@link Workflows#inProgress} lists it. Do not implement this
 * interface: later versions may add methods.
 */
public interface WorkflowSummary {

	/**
	 * Return the oldest waiting job that no other job waits for, such as a callback or
	 * the topmost parent. Pass its id to {@link Workflows#graph}.
	 * @return the job that the workflow is named after
	 */
	WorkflowJob job();

	/**
	 * Return whether the workflow waits for a job that needs you. That job is an open
	 * dead letter, has no handler, is in a paused queue, is held by a lingering handler,
	 * is retrying after three failed attempts or postponements, or is retrying or
	 * postponed with its next attempt more than a minute away. A job that waits behind
	 * another of its key is as stuck as that one. A wait for a signal, an event or a due
	 * time is not stuck. In a large group, only the failed and retrying members and the
	 * next ten others are checked.
	 * @return whether it is stuck
	 */
	boolean isStuck();

	/**
	 * Return a job that the workflow waits for. If the workflow is stuck, this job is a
	 * cause, which may be ahead of one of its jobs without being part of it.
	 * @return the awaited job, or {@code null} if it has just ended
	 */
	@Nullable WorkflowJob awaited();

}
