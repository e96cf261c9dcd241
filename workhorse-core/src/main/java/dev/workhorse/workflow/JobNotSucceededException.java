package dev.workhorse.workflow;

import java.util.UUID;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an awaited job failed, was cancelled or does not exist, or its result was
 * erased (deleted together with the job's other data, on request).
 */
public class JobNotSucceededException extends WorkhorseException {

	/** The id of the awaited job that did not succeed. */
	private final UUID jobId;

	/** The final state of the job, or {@code null} if the job does not exist. */
	private final @Nullable JobState state;

	/**
	 * The type of the job's last error, usually an exception class name, or {@code null}
	 * if there was no error.
	 */
	private final @Nullable String errorType;

	/** The message of the job's last error, or the reason for its cancellation. */
	private final @Nullable String errorMessage;

	/**
	 * Create the exception.
	 * @param jobId the job
	 * @param state how it ended, {@code null} if it does not exist
	 * @param errorType the type of its error
	 * @param errorMessage the message of its error, or why it was cancelled
	 */
	public JobNotSucceededException(UUID jobId, @Nullable JobState state, @Nullable String errorType,
			@Nullable String errorMessage) {
		super(PrintableText.of("Job " + jobId + " " + describe(state, errorType, errorMessage)));
		this.jobId = jobId;
		this.state = state;
		this.errorType = errorType;
		this.errorMessage = errorMessage;
	}

	private static String describe(@Nullable JobState state, @Nullable String type, @Nullable String message) {
		if (state == null) {
			return "does not exist; check that it was committed, and has not been purged or removed by retention";
		}
		if ("erased".equals(type)) {
			return "was erased, so it has no result; enqueue a new job if you still need one";
		}
		String cause = ((type != null) ? ": " + type : "") + ((message != null) ? ": " + message : "");
		if ("prerequisite-failed".equals(type)) {
			// The job failed because a job that it depends on did. Do not append "retry
			// it" as below: the error message already says what to do, and retrying only
			// this job would fail again.
			return "failed" + cause;
		}
		return (state == JobState.FAILED) ? "failed" + cause + "; retry it, then wait again"
				: "was cancelled" + cause + "; enqueue a new job if you still need the result";
	}

	/**
	 * Return the id of the awaited job. If that job was superseded (replaced by a newer
	 * request with the same key), return the id of its latest replacement.
	 * @return its id
	 */
	public UUID jobId() {
		return this.jobId;
	}

	/**
	 * Return how the job ended.
	 * @return {@code FAILED} or {@code CANCELLED}; {@code null} if it does not exist
	 */
	public @Nullable JobState state() {
		return this.state;
	}

	/**
	 * Return the type of the job's last error.
	 * @return usually the name of an exception class; {@code null} if there was no error
	 */
	public @Nullable String errorType() {
		return this.errorType;
	}

	/**
	 * Return the message of the job's last error, or why it was cancelled.
	 * @return the text, or {@code null} if none was recorded
	 */
	public @Nullable String errorMessage() {
		return this.errorMessage;
	}

}
