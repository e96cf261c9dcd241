package dev.workhorse.payload.internal;

import java.lang.reflect.Type;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Converts the exceptions of Jackson 2 and Jackson 3 to {@link PayloadException}.
 */
public final class CodecFailures {

	private CodecFailures() {
	}

	public static PayloadException cannotWriteTwice(Object value, Exception cause) {
		return new PayloadException("Cannot write %s as JSON a second time; replace its streams with lists"
			.formatted(value.getClass().getName()), cause);
	}

	public static PayloadException unreadable(Type type, String reason, Stream<String> segments, Exception cause) {
		return new PayloadException(
				"Cannot read the payload as %s: %s; change the type to accept the stored JSON"
					.formatted(type.getTypeName(), reason),
				segments.collect(Collectors.joining()).replaceFirst("^\\.", ""), cause);
	}

	public static String pathSegment(@Nullable String name, int index) {
		return (name != null) ? "." + name : "[" + index + "]";
	}

}
