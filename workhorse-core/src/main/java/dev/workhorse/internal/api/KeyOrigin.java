package dev.workhorse.internal.api;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Describes the client call, such as an HTTP request, that supplied an idempotency key.
 * The Spring Boot starter provides an implementation for the {@code Idempotency-Key}
 * header.
 */
public interface KeyOrigin {

	/**
	 * Return the resource that the client addressed, such as the path variables of an
	 * HTTP request, which are not part of the payload. Reusing the key for another
	 * resource is a conflict in the field {@code resource}. Only a hash of the resource
	 * is stored.
	 * @return the resource, or {@code null} to match any
	 */
	default @Nullable String resource() {
		return null;
	}

	/**
	 * Return how long to wait for another open transaction that uses the same key. A
	 * configured {@code workhorse.enqueue.key-wait} takes precedence.
	 * @return 1 ms or more, or {@code null} for the default
	 */
	default @Nullable Duration keyWait() {
		return null;
	}

}
