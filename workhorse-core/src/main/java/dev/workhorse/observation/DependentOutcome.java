package dev.workhorse.observation;

import dev.workhorse.internal.api.Labeled;

/**
 * How a job's wait for other jobs ended: for its prerequisites or, if it is the callback
 * of a group, for the members of that group.
 */
public enum DependentOutcome implements Labeled {

	/** The wait for other jobs is over, and the job may run. */
	RELEASED,

	/** A required job failed or was removed, or the deadline passed. */
	FAILED,

	/** A required job was cancelled. */
	CANCELLED

}
