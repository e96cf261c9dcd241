package dev.workhorse.internal.observation;

import dev.workhorse.observation.WorkhorseListener;

/**
 * Also hears of errors, and of the attempts whose own node reports no end.
 */
public interface AttemptFailureListener extends WorkhorseListener {

	/**
	 * This node has taken a job back from an attempt whose lease had expired.
	 */
	void onAttemptLost(String type);

	/**
	 * This node has stored the error of a failure or a postponement.
	 * @param error its class, and that of its root cause
	 */
	void onError(String type, String error);

}
