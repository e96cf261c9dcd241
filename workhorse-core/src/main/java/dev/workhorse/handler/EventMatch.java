package dev.workhorse.handler;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * Selects the event that a handler waits for. Immutable: every method returns a copy.
 *
 * @param event the event's name, 1 to 256 UTF-8 bytes
 * @param filter what the payload must contain: JSON pointers and the value that must be
 * there, written as JSON and compared as JSON; at most 8, none for every event
 */
public record EventMatch(String event, Map<String, @Nullable Object> filter) {

	/**
	 * Create a match.
	 * @param event the event's name
	 * @param filter the JSON pointers and the value that must be there
	 * @throws dev.workhorse.InvalidRequestException if the name is empty or too long
	 */
	public EventMatch {
		Bounds.name("event", event);
		filter = Collections.unmodifiableMap(new TreeMap<>(filter));
	}

	/**
	 * Match any event with the given name.
	 * @param event the event's name
	 * @return the match
	 */
	public static EventMatch of(String event) {
		return new EventMatch(event, Map.of());
	}

	/**
	 * Add the condition that the payload has the given value at a JSON pointer.
	 * @param pointer a JSON pointer such as {@code /orderId}
	 * @param value the value, written as JSON
	 * @return a copy with the condition
	 */
	public EventMatch where(String pointer, @Nullable Object value) {
		Map<String, @Nullable Object> conditions = new TreeMap<>(this.filter);
		conditions.put(pointer, value);
		return new EventMatch(this.event, conditions);
	}

}
