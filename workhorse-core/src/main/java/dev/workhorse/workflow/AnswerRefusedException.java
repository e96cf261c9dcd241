package dev.workhorse.workflow;

import java.util.UUID;

import dev.workhorse.WorkhorseException;

/**
 * Thrown when an answer was not stored because its question is not open. Your transaction
 * stays usable.
 */
public class AnswerRefusedException extends WorkhorseException {

	/** Why the answer was refused. */
	private final Reason reason;

	/**
	 * Create the exception.
	 * @param questionId the question
	 * @param reason why the answer was refused
	 */
	public AnswerRefusedException(UUID questionId, Reason reason) {
		super("Cannot answer question %s: %s".formatted(questionId, reason.text));
		this.reason = reason;
	}

	/**
	 * Return why the answer was refused.
	 * @return the reason
	 */
	public Reason reason() {
		return this.reason;
	}

	/**
	 * Why an answer was refused. Later versions may add reasons.
	 */
	public enum Reason {

		/**
		 * No such question is stored. Its job may have been removed or erased, or retried
		 * after the question timed out.
		 */
		UNKNOWN_QUESTION("it does not exist, or no longer; pass the id of the job's current question, "
				+ "from Workflows.question(jobId)"),

		/** The question already has a different answer. */
		CONFLICT("it already has a different answer, which is final; see the job's timeline for who gave it"),

		/** The question's time is over. */
		TIMED_OUT("it has timed out; call Workflows.question(jobId) to see whether the job asks again"),

		/** The job has ended without an answer, or is being cancelled. */
		JOB_ENDED("its job has ended or is being cancelled; if it is a dead letter, retry it first"),

		/** The job has gone on to a later wait without an answer. */
		WITHDRAWN("its job has gone on without an answer; call Workflows.question(jobId) for its current question");

		private final String text;

		Reason(String text) {
			this.text = text;
		}

	}

}
