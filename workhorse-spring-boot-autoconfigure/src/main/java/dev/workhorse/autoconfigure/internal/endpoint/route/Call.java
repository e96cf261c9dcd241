package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;

/**
 * A raw request to the endpoint, before its parameters are parsed and validated.
 *
 * @param channel how it arrived
 * @param security the caller
 * @param type whether it reads or writes
 * @param path the segments of its path
 * @param arguments all other input; a {@code null} value is a {@code null} in a JSON body
 */
public record Call(Channel channel, SecurityContext security, OperationType type, List<String> path,
		Map<String, @Nullable Object> arguments) {

	/**
	 * Create a call from the input of an actuator operation, by separating the path
	 * segments from the other arguments.
	 * @param segments the number of path segments, which are the operation's
	 * {@code @Selector} parameters
	 */
	public static Call of(Channel channel, SecurityContext security, OperationType type, int segments,
			Map<String, ? extends @Nullable Object> input) {
		Map<String, @Nullable Object> arguments = new TreeMap<>(input);
		if (channel != Channel.HTTP) {
			// JMX and Java callers must pass every argument, so null means that the
			// argument was left out.
			arguments.values().removeIf(Objects::isNull);
		}
		List<String> path = new ArrayList<>();
		for (String selector : RouteTable.SELECTORS.subList(0, segments)) {
			String segment = argumentAsText(selector, arguments.remove(selector));
			if (segment == null) {
				throw Refusal.of(selector, "is required");
			}
			path.add(segment);
		}
		return new Call(channel, security, type, path, arguments);
	}

	@Nullable String argumentAsText(String name) {
		return argumentAsText(name, this.arguments.get(name));
	}

	private static @Nullable String argumentAsText(String name, @Nullable Object value) {
		if (value instanceof Collection) {
			throw Refusal.of(name, "must be given only once");
		}
		return (value != null) ? value.toString() : null;
	}

	Call withPath(List<String> path) {
		return new Call(this.channel, this.security, this.type, path, this.arguments);
	}

	Call withoutArgument(String name) {
		Map<String, @Nullable Object> others = new TreeMap<>(this.arguments);
		others.remove(name);
		return new Call(this.channel, this.security, this.type, this.path, others);
	}

	/**
	 * The way in which a call reaches the endpoint.
	 */
	public enum Channel {

		/** Through Spring MVC, WebFlux or Jersey. */
		HTTP,

		/** Through JMX. */
		JMX,

		/**
		 * A direct Java call of a public method of the endpoint. It runs in the job store
		 * that is selected on the calling thread.
		 */
		JAVA

	}

}
