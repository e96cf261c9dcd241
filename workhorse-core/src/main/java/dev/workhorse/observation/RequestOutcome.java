package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * The decision on a request that enqueues, invokes or emits.
 */
public enum RequestOutcome implements Labeled {

	/** {@code Queue}: a new job was created. */
	ACCEPTED,

	/** {@code Queue}: the request is a repeat and gets the original job. */
	REPLAYED,

	/** {@code Queue}: the request replaced the one that was waiting. */
	REPLACED,

	/**
	 * {@code Queue}: a debounced request came too late, or its key is held in another
	 * mode.
	 */
	NON_REPLACEABLE,

	/** {@code Queue}: a throttled repeat within the window. */
	COALESCED,

	/**
	 * {@code Queue}: the key is held for a different request, and the caller got an
	 * exception.
	 */
	CONFLICT,

	/** {@code Conductor}: a new execution was created. */
	CREATED,

	/** {@code Conductor}: the waiting execution has the new payload and options. */
	UPDATED,

	/** {@code Conductor}: a new execution replaced a started one. */
	SUPERSEDED,

	/** {@code Conductor}: the execution had finished, and nothing runs. */
	RETAINED,

	/** {@code Conductor}: the slot was taken, and the request was dropped. */
	THROTTLED,

	/** An event was emitted. */
	EMITTED,

	/** An event was not emitted again, as an earlier one holds its key. */
	REPEATED

}
