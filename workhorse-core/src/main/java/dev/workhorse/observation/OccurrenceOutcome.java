package dev.workhorse.observation;

import dev.workhorse.internal.api.Labeled;

/**
 * The outcome of a planned run of a recurring job, once that run has become due.
 */
public enum OccurrenceOutcome implements Labeled {

	/** A job was created for the planned run. */
	STARTED,

	/**
	 * One job was created to make up for all planned runs that were missed while no node
	 * was running.
	 */
	CAUGHT_UP,

	/** The planned run was skipped, because the previous job was still running. */
	SKIPPED,

	/** No node was running when the planned run was due, and catching up is disabled. */
	MISSED,

	/** The next run time could not be computed, so the recurring job is paused. */
	BROKEN

}
