package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * How an enqueue or invoke request uses its key.
 */
public enum RequestMode implements Labeled {

	/** The request has no key. */
	NONE,

	/** {@code Queue}: repeats get the original job. */
	IDEMPOTENCY,

	/** {@code Queue}: the requests of a window become one job. */
	DEBOUNCE,

	/** {@code Queue}: one request is accepted in each window. */
	THROTTLE,

	/** {@code Conductor}: one execution for each key. */
	DEDUPE,

	/** {@code Conductor}: the last request for a key always runs. */
	LATEST,

	/** {@code Conductor}: one request runs in each fixed time slot. */
	THROTTLE_SLOT,

	/** {@code Conductor}: the requests of a fixed time slot become one execution. */
	DEBOUNCE_SLOT

}
