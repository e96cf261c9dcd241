package dev.workhorse.observation;

import dev.workhorse.internal.api.Labeled;

/**
 * How an enqueue or invoke request uses its key.
 */
public enum RequestMode implements Labeled {

	/** The request has no key. */
	NONE,

	/**
	 * For {@code Queue.enqueue}: a repeated request with the same key returns the
	 * original job.
	 */
	IDEMPOTENCY,

	/**
	 * For {@code Queue.enqueue}: all requests with the same key within a time window are
	 * merged into one job.
	 */
	DEBOUNCE,

	/**
	 * For {@code Queue.enqueue}: only one request with the same key creates a job in each
	 * time window.
	 */
	THROTTLE,

	/** For {@code Conductor.invoke}: requests with the same key share one job. */
	DEDUPE,

	/**
	 * For {@code Conductor.invoke}: a newer request replaces the earlier job with the
	 * same key, so the last request always runs.
	 */
	LATEST,

	/**
	 * For {@code Conductor.invoke}: time is divided into fixed periods, and only one
	 * request runs in each.
	 */
	THROTTLE_SLOT,

	/**
	 * For {@code Conductor.invoke}: time is divided into fixed periods, and the requests
	 * of each period are merged into one job.
	 */
	DEBOUNCE_SLOT

}
