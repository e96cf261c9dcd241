package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.function.Function;

import dev.workhorse.autoconfigure.internal.time.TimeText;
import dev.workhorse.internal.api.Bounds;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;

/**
 * A query parameter, body member or JMX argument that a {@link Route} reads.
 *
 * @param name its name
 * @param parser converts its text, and throws if it cannot
 * @param shape the JSON values that a body may give it
 * @param isFilter whether it narrows a list, a count or an action
 * @param mayBeEmpty whether blank text or {@code null} means that it was left out, which
 * is safe only if it selects nothing
 * @param <T> the type of its value
 */
public record Parameter<T>(String name, Function<String, T> parser, JsonShape shape, boolean isFilter,
		boolean mayBeEmpty) {

	public static Parameter<String> text(String name) {
		return parsed(name, Function.identity());
	}

	public static Parameter<Instant> time(String name) {
		return parsed(name, (text) -> TimeText.parse(name, text, ZoneOffset.UTC));
	}

	public static Parameter<Duration> duration(String name) {
		return parsed(name, (text) -> {
			if (text.matches("[+-]?\\d+")) {
				throw Refusal.of(name, "needs a unit, as in 30s or 1m");
			}
			return Bounds.duration(name, text);
		});
	}

	/**
	 * Declare a whole number, which a script may write as {@code 3.0}. The bounds are for
	 * the refusal of other text; the operation checks the number itself.
	 */
	public static Parameter<Integer> wholeNumber(String name, int least, int most) {
		return parsed(name, (text) -> {
			try {
				return convert(name, text.replaceFirst("(?<=\\d)\\.0$", ""), Integer.class);
			}
			catch (InvalidEndpointRequestException ex) {
				throw Refusal.of(name, "must be a whole number from %d to %d".formatted(least, most));
			}
		});
	}

	public static <T> Parameter<T> of(String name, Class<T> type) {
		return parsed(name, (text) -> convert(name, text, type));
	}

	public static <T> Parameter<T> parsed(String name, Function<String, T> parser) {
		return new Parameter<>(name, parser, JsonShape.SINGLE, false, false);
	}

	/**
	 * Convert the text of a parameter to a type, in the same way as Spring Boot converts
	 * properties.
	 */
	public static <T> T convert(String name, String text, Class<T> type) {
		try {
			return Objects.requireNonNull(ApplicationConversionService.getSharedInstance().convert(text, type));
		}
		catch (ConversionException ex) {
			throw Refusal.of(name, "must be of type " + type.getSimpleName());
		}
	}

	/**
	 * Declare the parameter as a filter, which the refusal of an unknown one suggests.
	 */
	public Parameter<T> asFilter() {
		return new Parameter<>(this.name, this.parser, this.shape, true, this.mayBeEmpty);
	}

	public Parameter<T> allowingEmpty() {
		return new Parameter<>(this.name, this.parser, this.shape, this.isFilter, true);
	}

	public Parameter<T> withJsonShape(JsonShape shape) {
		return new Parameter<>(this.name, this.parser, shape, this.isFilter, this.mayBeEmpty);
	}

	/**
	 * The kinds of JSON value that a parameter accepts in a request body.
	 */
	public enum JsonShape {

		/** Text, a number or a boolean. */
		SINGLE,

		/**
		 * A single value or an array. The parameter's parser receives an array as one
		 * comma-separated string.
		 */
		LIST,

		/**
		 * A single value, or an array or object, which the parser receives as JSON text.
		 */
		JSON

	}

}
