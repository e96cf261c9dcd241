package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * The decision on an occurrence of a recurring job that was due.
 */
public enum OccurrenceOutcome implements Labeled {

	/** A job was created for the occurrence. */
	STARTED,

	/** There is one job for it and all that were missed while no node ran. */
	CAUGHT_UP,

	/** The job before it was running. */
	SKIPPED,

	/** No node was running when it was due, and catching up is disabled. */
	MISSED,

	/** The next time could not be found, so the recurring job is paused. */
	BROKEN

}
