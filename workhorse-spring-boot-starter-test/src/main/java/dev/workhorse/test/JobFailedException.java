package dev.workhorse.test;

import dev.workhorse.operations.JobDetails;

/**
 * Thrown to a test when the handler of a job has failed; the cause is what the handler
 * threw. The attempt counts, and the job is retried when the clock reaches its next
 * attempt. Also thrown when a job is held, which uses no attempt.
 */
public final class JobFailedException extends RuntimeException {

	JobFailedException(JobDetails job, Throwable cause) {
		super("Attempt %d of %d of job '%s' with payload %s failed; if that is expected, catch this exception or call ignoringFailures() first"
			.formatted(job.attempt(), job.maxAttempts(), job.type(), job.payload()), cause);
	}

	private JobFailedException(String message, Throwable cause) {
		super(message, cause);
	}

	static JobFailedException held(JobDetails job, Throwable cause) {
		return new JobFailedException(
				"Job '%s' with payload %s is held: %s".formatted(job.type(), job.payload(), cause.getMessage()), cause);
	}

}
