package dev.workhorse;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The call in which a client sent an idempotency key, such as an HTTP request. The Spring
 * Boot starter provides it for the {@code Idempotency-Key} header.
 */
public interface KeyOrigin {

	/**
	 * Return what the client addressed apart from the payload, such as the values in a
	 * path. The same key for another resource is a conflict in the field
	 * {@code resource}. Only a hash is stored.
	 * @return the resource, or {@code null} to match any
	 */
	default @Nullable String resource() {
		return null;
	}

	/**
	 * Return how long to wait for another transaction that has the key, unless a key wait
	 * is configured.
	 * @return 1 ms or more, or {@code null} for the default
	 */
	default @Nullable Duration keyWait() {
		return null;
	}

}
