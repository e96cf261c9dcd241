package dev.workhorse.conductor;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * How an event is emitted.
 *
 * @param dedupeKey the dedupe key, {@code null} for none
 */
public record EmitOptions(@Nullable EnqueueKey dedupeKey) {

	/**
	 * Options for an event that is always emitted.
	 * @return the options
	 */
	public static EmitOptions defaults() {
		return new EmitOptions(null);
	}

	/**
	 * Options for an event that is emitted once while its key is remembered. A repeat
	 * emits nothing and returns the id of the first event. The key is remembered while
	 * the first event is being dispatched, and for at least
	 * {@code workhorse.events.dedupe-retention} afterwards, one day by default.
	 * @param key the key, 1 to 512 UTF-8 bytes; each event name has its own keys
	 * @return the options
	 */
	public static EmitOptions dedupeKey(String key) {
		return new EmitOptions(EnqueueKey.of(Bounds.key("dedupeKey", key)));
	}

}
