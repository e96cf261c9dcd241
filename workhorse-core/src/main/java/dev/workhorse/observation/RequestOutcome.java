package dev.workhorse.observation;

import dev.workhorse.internal.api.Labeled;

/**
 * The outcome of an enqueue, invoke or emit request.
 */
public enum RequestOutcome implements Labeled {

	/** For a request to a {@code Queue}: a new job was created. */
	ACCEPTED,

	/**
	 * For a request to a {@code Queue}: it repeats an earlier request, and gets the
	 * original job.
	 */
	REPLAYED,

	/**
	 * For {@code Queue.enqueue}: a debounced request replaced the payload and options of
	 * the waiting job with the same key.
	 */
	REPLACED,

	/**
	 * For {@code Queue.enqueue}: a debounced request changed nothing, because the job
	 * with its key can no longer be replaced, or the key is in use in another mode.
	 */
	NON_REPLACEABLE,

	/**
	 * For {@code Queue.enqueue}: a throttled request created no job, because its key
	 * already has one in the current time window.
	 */
	COALESCED,

	/**
	 * For a request to a {@code Queue}: the key is already in use for a different
	 * request, and the caller got an exception.
	 */
	CONFLICT,

	/** For {@code Conductor.invoke}: a new job was created. */
	CREATED,

	/**
	 * For {@code Conductor.invoke}: a job with the same key was still waiting, and now
	 * has the payload and options of this request.
	 */
	UPDATED,

	/**
	 * For {@code Conductor.invoke}: a new job replaced the job with the same key, which
	 * had already started.
	 */
	SUPERSEDED,

	/**
	 * For {@code Conductor.invoke}: the job with the same key had already finished, so
	 * nothing runs.
	 */
	RETAINED,

	/**
	 * For {@code Conductor.invoke}: the request was dropped, because a job already exists
	 * for the same throttle period.
	 */
	THROTTLED,

	/** An event was emitted. */
	EMITTED,

	/** An event was not emitted, because an earlier event has the same dedupe key. */
	REPEATED

}
