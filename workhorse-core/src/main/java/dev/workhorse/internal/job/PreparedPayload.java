package dev.workhorse.internal.job;

import org.jspecify.annotations.Nullable;

/**
 * A payload that comes from an operator or a declaration instead of an application's
 * call. Its concurrency key is already decided, because the thread does not tell whose
 * job it is.
 *
 * @param value the payload as the handler's class, which declares the key and the queue
 * @param json the JSON to store if the class would not write all of it again, otherwise
 * {@code null}
 * @param concurrencyKey the job's concurrency key, unless its options have one
 */
public record PreparedPayload(@Nullable Object value, @Nullable String json, @Nullable String concurrencyKey) {

	/** No payload and no concurrency key. */
	public static final PreparedPayload NONE = new PreparedPayload(null, null, null);

	/**
	 * Return the value of a prepared payload, and any other payload as it is.
	 */
	public static @Nullable Object unwrap(@Nullable Object payload) {
		return (payload instanceof PreparedPayload prepared) ? prepared.value() : payload;
	}

	static @Nullable String jsonOf(@Nullable Object payload) {
		return (payload instanceof PreparedPayload prepared) ? prepared.json() : null;
	}

}
