package dev.workhorse;

import dev.workhorse.internal.api.Labeled;

/**
 * The outcome of an enqueue request.
 */
public enum EnqueueOutcome implements Labeled {

	/** A new job was created. */
	ACCEPTED,

	/**
	 * The request repeats an earlier request with the same idempotency key. It gets the
	 * original job, and nothing was written.
	 */
	REPLAYED,

	/**
	 * A debounced request replaced the previous request of its key, whose job was still
	 * waiting. The job keeps its id.
	 */
	REPLACED,

	/**
	 * A debounced request was dropped. It has {@link Debounce#withoutFollowUp()} and came
	 * too late or found its key in another {@link KeyMode}, or the job of its key was
	 * erased. {@link EnqueueResult#reason()} gives the reason.
	 */
	NON_REPLACEABLE,

	/**
	 * The request repeats a throttled request within its window. It gets the existing
	 * job, and nothing was written.
	 */
	COALESCED

}
