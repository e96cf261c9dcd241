package dev.workhorse;

/**
 * How a request uses its key: for idempotency, debounce or throttle.
 */
public sealed interface KeyUse permits Idempotency, Throttle, Debounce {

	/**
	 * The key with its scope.
	 * @return the key
	 */
	EnqueueKey key();

	/**
	 * How the key treats repeated requests.
	 * @return the mode
	 */
	KeyMode mode();

}
