package dev.workhorse.internal.job;

import org.jspecify.annotations.Nullable;

/**
 * A payload that is enqueued with the JSON from which it was read, because its class
 * would not write all of that JSON again.
 *
 * @param value the payload as the handler's class, which declares the key and the queue
 * @param json the JSON to store
 */
public record VerbatimPayload(@Nullable Object value, String json) {

	/**
	 * Return the value of a verbatim payload, and any other payload as it is.
	 */
	public static @Nullable Object unwrap(@Nullable Object payload) {
		return (payload instanceof VerbatimPayload verbatim) ? verbatim.value() : payload;
	}

}
