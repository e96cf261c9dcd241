package dev.workhorse;

import dev.workhorse.internal.api.Labeled;

/**
 * How a key treats repeated requests.
 */
public enum KeyMode implements Labeled {

	/** Repeats return the original job until the ttl expires. */
	IDEMPOTENCY,

	/** All requests within a window are collapsed into one job. */
	DEBOUNCE,

	/** One request is accepted in each window. */
	THROTTLE

}
