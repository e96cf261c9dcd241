package dev.workhorse.payload.internal;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the times that a pattern or a date format can cut. Their
 * {@linkplain FullerForms fuller form} is ISO-8601 text, whatever the mapper's format.
 */
public final class ExactTimes {

	private static final DateTimeFormatter WITH_NANOS = DateTimeFormatter
		.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX", Locale.ROOT);

	private static final DateTimeFormatter WITH_SIGNED_YEAR = new DateTimeFormatterBuilder()
		.appendValue(ChronoField.YEAR, 6, 10, SignStyle.ALWAYS)
		.appendPattern("-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX")
		.toFormatter(Locale.ROOT);

	private static final Pattern ENDS_WITH_NANOS = Pattern.compile(".+\\.\\d{9}(Z|[+-]\\d\\d:\\d\\d)");

	private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(OffsetDateTime.class,
			OffsetDateTime::parse, OffsetTime.class, OffsetTime::parse, ZonedDateTime.class, ZonedDateTime::parse,
			Instant.class, Instant::parse, LocalDateTime.class, LocalDateTime::parse, LocalTime.class, LocalTime::parse,
			Timestamp.class, (text) -> Timestamp.from(OffsetDateTime.parse(text).toInstant()));

	private ExactTimes() {
	}

	public static boolean appliesTo(Class<?> type) {
		return PARSERS.containsKey(type);
	}

	/**
	 * Whether a serializer or deserializer is Jackson's, and not the application's.
	 */
	public static boolean isStandard(Object handler) {
		String name = handler.getClass().getName();
		return name.startsWith("com.fasterxml.jackson.") || name.startsWith("tools.jackson.");
	}

	/**
	 * Write a timestamp that is finer than a millisecond.
	 * @param signedYear whether to write the year in the expanded form of ISO-8601. No
	 * date format parses that, whereas {@code SSS} takes nanoseconds for milliseconds.
	 * @return the text, {@code null} if Jackson's own form holds the timestamp
	 */
	public static @Nullable String write(Timestamp time, ZoneId zone, boolean signedYear) {
		DateTimeFormatter format = (signedYear) ? WITH_SIGNED_YEAR : WITH_NANOS;
		return (time.getNanos() % 1_000_000 != 0) ? format.format(time.toInstant().atZone(zone)) : null;
	}

	/**
	 * Give a time the nanoseconds or the time zone that Jackson has dropped from its
	 * text. If the application's date format gives the text another meaning, that holds.
	 */
	public static @Nullable Object complete(@Nullable Object time, String text) {
		if (time instanceof Timestamp cut && ENDS_WITH_NANOS.matcher(text).matches()
				&& read(Timestamp.class, text) instanceof Timestamp exact) {
			boolean sameSecond = cut.toInstant().getEpochSecond() == exact.toInstant().getEpochSecond();
			return (sameSecond && cut.before(exact)) ? exact : cut;
		}
		return (time instanceof ZonedDateTime && text.endsWith("]"))
				? Objects.requireNonNullElse(read(ZonedDateTime.class, text), time) : time;
	}

	/**
	 * Read ISO-8601 text.
	 * @return the time, {@code null} for any other text
	 */
	public static @Nullable Object read(Class<?> type, String text) {
		try {
			Function<String, Object> parser = PARSERS.get(type);
			return (parser != null) ? parser.apply(text) : null;
		}
		catch (DateTimeParseException ex) {
			return null;
		}
	}

}
