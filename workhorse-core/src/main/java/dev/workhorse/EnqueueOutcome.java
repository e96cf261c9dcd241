package dev.workhorse;

/**
 * The decision on an enqueue request.
 */
public enum EnqueueOutcome implements Labeled {

	/** A new job was created. */
	ACCEPTED,

	/** The request is a repeat. It gets the original job, and nothing was written. */
	REPLAYED,

	/** A debounced request replaced the one that was waiting; same job. */
	REPLACED,

	/**
	 * A debounced request came too late, or its key is held in another mode; the reason
	 * says which.
	 */
	NON_REPLACEABLE,

	/** A throttled repeat within the window; nothing was written. */
	COALESCED

}
