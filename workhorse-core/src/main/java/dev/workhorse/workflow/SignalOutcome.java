package dev.workhorse.workflow;

import dev.workhorse.Labeled;

/**
 * The result of sending a signal.
 */
public enum SignalOutcome implements Labeled {

	/** The signal was stored. The job has not read it yet, and its wait may be over. */
	ACCEPTED,

	/** The same signal was already sent with this key. Nothing was written. */
	REPLAYED

}
