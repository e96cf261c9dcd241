package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * The decision on an occurrence of a recurring job that was due.
 */
public enum OccurrenceOutcome implements Labeled {

	/** A job was created for the occurrence. */
	STARTED,

	/** One job covers all occurrences that were missed while no node was running. */
	CAUGHT_UP,

	/** The previous job was still running. */
	SKIPPED,

	/** No node was running when it was due, and catching up is disabled. */
	MISSED,

	/** The next run time could not be computed, so the recurring job is paused. */
	BROKEN

}
