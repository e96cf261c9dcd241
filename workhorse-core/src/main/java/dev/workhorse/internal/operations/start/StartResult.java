package dev.workhorse.internal.operations.start;

import java.util.Locale;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link StartRequest}. Only {@link Outcome#CREATED} has changed
 * anything.
 *
 * @param outcome what happened
 * @param jobId the job that the outcome describes, or {@code null} if it describes none
 */
public record StartResult(Outcome outcome, @Nullable UUID jobId) {

	/**
	 * What happened to a request.
	 */
	public enum Outcome {

		/** The job was created. */
		CREATED,

		/** The same request created the job earlier. */
		REPEATED,

		/** A different request with the same id created the job. */
		REQUEST_ID_OF_ANOTHER_JOB,

		/** The job holds the payload's key. */
		KEY_HELD,

		/** Another transaction has locked the payload's key. */
		KEY_BUSY,

		/** The job has taken over the work of the original, which had failed. */
		NEWER_JOB,

		/** The original was retried or dismissed after the operator saw it. */
		NOT_A_DEAD_LETTER,

		/** A failure handler is still undoing steps of the original or a relative. */
		FAILURE_JOB_OPEN,

		/** The original was erased or removed. */
		ERASED;

		public String label() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

}
