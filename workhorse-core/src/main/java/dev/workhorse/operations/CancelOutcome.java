package dev.workhorse.operations;

import dev.workhorse.internal.api.Labeled;

/**
 * The result of a request to cancel a job.
 */
public enum CancelOutcome implements Labeled {

	/** The job was waiting and is now cancelled. */
	CANCELLED,

	/** The job is running; its handler is notified by the next heartbeat. */
	REQUESTED,

	/** The job had already ended. */
	ALREADY_FINISHED,

	/**
	 * There is no such job, or retention has removed it. For a key, it has no unfinished
	 * job.
	 */
	NOT_FOUND

}
