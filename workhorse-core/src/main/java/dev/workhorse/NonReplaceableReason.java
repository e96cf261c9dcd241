package dev.workhorse;

/**
 * Why a debounced request did not replace the previous one.
 */
public enum NonReplaceableReason implements Labeled {

	/** The window is open, but the job has started, waits for a retry or has ended. */
	NOT_PENDING,

	/** The window is over, and the job is about to start. No second job is created. */
	WINDOW_ELAPSED_PENDING,

	/** The key is in use in another {@link KeyMode}, such as idempotency. */
	INCOMPATIBLE_KEY_MODE

}
