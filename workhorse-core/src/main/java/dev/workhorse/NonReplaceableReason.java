package dev.workhorse;

import dev.workhorse.internal.api.Labeled;

/**
 * Why a debounced request was dropped. Without an erasure, that happens only with
 * {@link Debounce#withoutFollowUp()}.
 */
public enum NonReplaceableReason implements Labeled {

	/**
	 * The debounce window is still open, but the existing job has started, waits for a
	 * retry or has ended.
	 */
	NOT_PENDING,

	/**
	 * The debounce window is over, and the existing job is about to start. The request is
	 * dropped, and creates no second job.
	 */
	WINDOW_ELAPSED_PENDING,

	/** The key is in use in another {@link KeyMode}, such as idempotency. */
	INCOMPATIBLE_KEY_MODE

}
