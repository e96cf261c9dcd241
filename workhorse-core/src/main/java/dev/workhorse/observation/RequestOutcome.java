package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * The outcome of an enqueue, invoke or emit request.
 */
public enum RequestOutcome implements Labeled {

	/** {@code Queue}: a new job was created. */
	ACCEPTED,

	/** {@code Queue}: the request is a repeat and gets the original job. */
	REPLAYED,

	/** {@code Queue}: the request replaced the one that was waiting. */
	REPLACED,

	/**
	 * {@code Queue}: a debounced request came too late, or its key is in use in another
	 * mode.
	 */
	NON_REPLACEABLE,

	/** {@code Queue}: a throttled repeat within the window. */
	COALESCED,

	/**
	 * {@code Queue}: the key is already in use for a different request, and the caller
	 * got an exception.
	 */
	CONFLICT,

	/** {@code Conductor}: a new execution was created. */
	CREATED,

	/** {@code Conductor}: the waiting execution has the new payload and options. */
	UPDATED,

	/** {@code Conductor}: a new execution replaced a started one. */
	SUPERSEDED,

	/** {@code Conductor}: the key's execution had already finished, and nothing runs. */
	RETAINED,

	/**
	 * {@code Conductor}: the request was dropped, because its time slot already had an
	 * execution.
	 */
	THROTTLED,

	/** An event was emitted. */
	EMITTED,

	/** An event was not emitted, because an earlier event has the same dedupe key. */
	REPEATED

}
