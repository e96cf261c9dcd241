package dev.workhorse.workflow;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.WorkhorseException;

/**
 * Thrown when an awaited job did not end in time. The job itself is not affected.
 */
public class AwaitTimeoutException extends WorkhorseException {

	/** The awaited job. */
	private final UUID jobId;

	/**
	 * Create the exception.
	 * @param jobId the awaited job
	 * @param timeout how long the caller waited
	 */
	public AwaitTimeoutException(UUID jobId, Duration timeout) {
		super("Job %s has not ended within %s; wait again, or look it up later".formatted(jobId, timeout));
		this.jobId = jobId;
	}

	/**
	 * Return the awaited job.
	 * @return its id
	 */
	public UUID jobId() {
		return this.jobId;
	}

}
