package dev.workhorse.internal.observation;

import dev.workhorse.observation.WorkhorseListener;

/**
 * Also hears of the attempts whose own node reports no end.
 */
public interface LostAttemptListener extends WorkhorseListener {

	/**
	 * This node has taken a job back from an attempt whose lease had expired.
	 */
	void onAttemptLost(String type);

}
