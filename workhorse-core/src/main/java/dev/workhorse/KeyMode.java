package dev.workhorse;

/**
 * How a key is bound to the job that holds it.
 */
public enum KeyMode implements Labeled {

	/** Repeats return the original job until the ttl expires. */
	IDEMPOTENCY,

	/** The key gathers requests into one job until its window is over. */
	DEBOUNCE,

	/** The key lets one request through in each window. */
	THROTTLE

}
