package dev.workhorse.observation;

import dev.workhorse.internal.api.Labeled;

/**
 * How an attempt ended.
 */
public enum AttemptOutcome implements Labeled {

	/** The handler returned. */
	SUCCEEDED,

	/** The job has failed permanently. */
	FAILED,

	/** The job was cancelled. */
	CANCELLED,

	/** The handler failed, and a newer job runs instead of another attempt. */
	SUPERSEDED,

	/** The handler failed, and another attempt follows. */
	RETRIED,

	/** The handler has started to sleep or wait, and the attempt continues later. */
	SUSPENDED,

	/**
	 * The job was put back into its queue to run again: on another node, or later because
	 * it was {@linkplain WorkhorseListener#onPostponement postponed}.
	 */
	RELEASED

}
