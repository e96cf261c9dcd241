package dev.workhorse.internal.observation;

import dev.workhorse.observation.WorkhorseListener;

/**
 * An internal listener that is also notified of handler errors, and of attempts that were
 * lost with their node.
 */
public interface AttemptFailureListener extends WorkhorseListener {

	/**
	 * Called when this node has recovered a job whose attempt's lease had expired.
	 */
	void onAttemptLost(String type);

	/**
	 * Called when this node has stored the error of a failed or postponed attempt.
	 * @param error the class names of the error and its root cause
	 */
	void onError(String type, String error);

}
