package dev.workhorse.workflow;

import java.util.UUID;

import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * A prerequisite or a dependent of a job, as it was when it was listed.
 */
public interface LinkedJob {

	/**
	 * The id of the linked job. If a prerequisite was superseded (replaced by a newer
	 * request with the same key) or redriven (run again as a new job after it failed),
	 * this is the id of the new job.
	 * @return the id
	 */
	UUID jobId();

	/**
	 * How this job is linked to the job whose prerequisites or dependents were listed.
	 * @return the kind of link
	 */
	LinkKind kind();

	/**
	 * The job's type.
	 * @return the type, {@code null} if the job is no longer stored
	 */
	@Nullable String type();

	/**
	 * The job's state.
	 * @return the state, {@code null} if the job was purged
	 */
	@Nullable JobState state();

	/**
	 * Why the job failed or was cancelled.
	 * @return the message of its error or the reason, otherwise {@code null}
	 */
	@Nullable String error();

	/**
	 * Read the job's result. A large result is fetched by this call.
	 * @param <T> the type of the result
	 * @param type the class of the result
	 * @return the result, {@code null} if the handler returned none
	 * @throws IllegalStateException if the job has not succeeded, is no longer stored, or
	 * its result was erased (deleted on request)
	 */
	<T> @Nullable T result(Class<T> type);

}
