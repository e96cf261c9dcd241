package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * How a job's wait for its prerequisites or members ended.
 */
public enum DependentOutcome implements Labeled {

	/** The job may run. */
	RELEASED,

	/** A required job failed or was removed, or the deadline passed. */
	FAILED,

	/** A required job was cancelled. */
	CANCELLED

}
