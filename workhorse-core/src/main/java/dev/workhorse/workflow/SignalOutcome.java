package dev.workhorse.workflow;

import dev.workhorse.internal.api.Labeled;

/**
 * The result of sending a signal, or of answering a question.
 */
public enum SignalOutcome implements Labeled {

	/**
	 * The signal or answer was stored, and the job has not read it yet. It may never read
	 * a signal whose wait has already ended.
	 */
	ACCEPTED,

	/**
	 * The same signal was already sent with this key, or the question already has this
	 * answer. Nothing was written.
	 */
	REPLAYED

}
