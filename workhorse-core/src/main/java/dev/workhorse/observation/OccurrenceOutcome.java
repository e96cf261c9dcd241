package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * The outcome of a planned run of a recurring job, once that run has become due.
 */
public enum OccurrenceOutcome implements Labeled {

	/** A job was created for the occurrence. */
	STARTED,

	/** One job covers all occurrences that were missed while no node was running. */
	CAUGHT_UP,

	/** The occurrence was skipped, because the previous job was still running. */
	SKIPPED,

	/** No node was running when the occurrence was due, and catching up is disabled. */
	MISSED,

	/** The next run time could not be computed, so the recurring job is paused. */
	BROKEN

}
