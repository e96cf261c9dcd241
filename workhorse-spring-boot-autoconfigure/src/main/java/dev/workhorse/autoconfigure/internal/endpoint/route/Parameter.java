package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.function.Function;

import dev.workhorse.Bounds;
import dev.workhorse.autoconfigure.internal.time.TimeText;

import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;

/**
 * A query parameter, body member or JMX argument that a {@link Route} reads.
 *
 * @param name its name
 * @param parser converts its text, and throws if it cannot
 * @param shape the JSON values that a body may give it
 * @param isFilter whether an action reaches further without it
 * @param mayBeEmpty whether blank text means that it was left out
 * @param <T> the type of its value
 */
public record Parameter<T>(String name, Function<String, T> parser, Shape shape, boolean isFilter, boolean mayBeEmpty) {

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

	public static <T> Parameter<T> of(String name, Class<T> type) {
		return parsed(name, (text) -> convert(name, text, type));
	}

	public static <T> Parameter<T> parsed(String name, Function<String, T> parser) {
		return new Parameter<>(name, parser, Shape.SINGLE, false, false);
	}

	/**
	 * Convert text as Spring Boot converts properties.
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
	 * Mark the parameter as one that narrows an action. An action refuses it if it is
	 * empty, which usually comes from a variable that was not set. It refuses
	 * {@code null} only if neither its path nor another filter narrows it.
	 */
	public Parameter<T> asFilter() {
		return new Parameter<>(this.name, this.parser, this.shape, true, this.mayBeEmpty);
	}

	public Parameter<T> allowingEmpty() {
		return new Parameter<>(this.name, this.parser, this.shape, this.isFilter, true);
	}

	public Parameter<T> shaped(Shape shape) {
		return new Parameter<>(this.name, this.parser, shape, this.isFilter, this.mayBeEmpty);
	}

	/**
	 * The JSON values that a body may give a parameter.
	 */
	public enum Shape {

		/** Text, a number or a boolean. */
		SINGLE,

		/** Also a list, which the parser gets separated by commas. */
		LIST,

		/** Also a list or an object, which the parser gets as JSON text. */
		JSON

	}

}
