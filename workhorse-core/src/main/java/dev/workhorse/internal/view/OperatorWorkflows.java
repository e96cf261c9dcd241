package dev.workhorse.internal.view;

import java.util.Optional;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Page;
import dev.workhorse.workflow.SignalWait;
import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;

/**
 * Adds to {@link Workflows} what only the page and the test starter need.
 */
public interface OperatorWorkflows extends Workflows {

	/**
	 * Find the signal that a job is waiting for.
	 * @param jobId the job
	 * @return the wait, or nothing if the job is not waiting for a signal
	 */
	Optional<SignalWait> signalWait(UUID jobId);

	/**
	 * List the signals that were sent to a job, newest first. If the signals are large, a
	 * page can have fewer entries than requested, so follow its {@code next} cursor.
	 * @param jobId the job
	 * @param after the {@code next} of the previous page, {@code null} for the first
	 * @param max the page size, 1 to 1,000
	 * @return the page, which is empty if there is no such job
	 */
	Page<SentSignal> sentSignals(UUID jobId, @Nullable String after, int max);

	/**
	 * Prepare a bulk action that cancels the same jobs of a group as
	 * {@link #cancelMembers}. This call only selects and counts them. No job changes
	 * until you pass the action's id to {@link OperatorJobs#proceedBulk}, which lets you
	 * show the progress and stop early.
	 * @param groupId the id of the group, which is that of its callback (the job that
	 * runs after all members have ended)
	 * @return the count and the id of the prepared action
	 * @throws InvalidRequestException if there is no such group
	 */
	BulkProgress prepareCancelMembers(UUID groupId);

	/**
	 * Read the whole workflow of a job. To list its jobs or act on them, use
	 * {@link dev.workhorse.operations.JobSearch#inWorkflowOf}.
	 * @param jobId any job of the workflow
	 * @return the graph, or nothing if there is no such job
	 */
	Optional<WorkflowGraph> graph(UUID jobId);

}
