package dev.workhorse.observation;

import dev.workhorse.Labeled;

/**
 * How a request that enqueues or invokes uses its key.
 */
public enum RequestMode implements Labeled {

	/** Without a key. */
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

	/** {@code Conductor}: one request runs in each slot. */
	THROTTLE_SLOT,

	/** {@code Conductor}: the requests of a slot become one execution. */
	DEBOUNCE_SLOT

}
