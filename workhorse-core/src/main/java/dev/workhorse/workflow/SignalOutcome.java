package dev.workhorse.workflow;

import dev.workhorse.internal.api.Labeled;

/**
 * The result of sending a signal.
 */
public enum SignalOutcome implements Labeled {

	/**
	 * The signal was stored. The job has not read it yet, and may never read it if its
	 * wait has already ended.
	 */
	ACCEPTED,

	/** The same signal was already sent with this key. Nothing was written. */
	REPLAYED

}
