package dev.workhorse;

/**
 * Why a debounced request did not replace the previous one.
 */
public enum NonReplaceableReason implements Labeled {

	/** The window is open, but the job has started, waits for a retry or has ended. */
	NOT_PENDING,

	/** The window is over, and the job is about to start; a second is not created. */
	WINDOW_ELAPSED_PENDING,

	/** The key is held in another mode. */
	INCOMPATIBLE_KEY_MODE

}
