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

		/** The request's id was already used to start a job with different content. */
		REQUEST_ID_OF_ANOTHER_JOB,

		/** No job was created, because an existing job owns the same idempotency key. */
		KEY_HELD,

		/** Another transaction has locked the payload's key. */
		KEY_BUSY,

		/**
		 * The job to copy has failed, and another job has already taken over its work.
		 */
		NEWER_JOB,

		/**
		 * The job to copy is no longer an unresolved dead letter: it was retried or
		 * dismissed after the operator saw it.
		 */
		NOT_A_DEAD_LETTER,

		/**
		 * A failure handler (code that cleans up after a job has failed) is still undoing
		 * steps of the job to copy, or of a related job.
		 */
		FAILURE_JOB_OPEN,

		/** The job to copy no longer exists, or its data was erased. */
		ERASED;

		public String label() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

}
