package dev.workhorse.internal.answer;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The string formats that a schema's {@code format} keyword can name. Their labels are
 * stored, so they must not change.
 */
enum TextFormat {

	DATE("date", "a date", "2030-01-31", LocalDate::parse, LocalDate.class),

	LOCAL_TIME("time-local", "a time", "14:30:15", LocalTime::parse, LocalTime.class),

	LOCAL_DATE_TIME("date-time-local", "a date and time", "2030-01-31T14:30:15", LocalDateTime::parse,
			LocalDateTime.class),

	DATE_TIME("date-time", "a date and time with an offset", "2030-01-31T14:30:15Z", ZonedDateTime::parse,
			Instant.class, OffsetDateTime.class, ZonedDateTime.class),

	YEAR_MONTH("year-month", "a month", "2030-01", YearMonth::parse, YearMonth.class),

	DURATION("duration", "a duration", "PT1H30M", Duration::parse, Duration.class),

	PERIOD("period", "a period", "P1M15D", Period::parse, Period.class),

	TIME_ZONE("time-zone", "a time zone", "Europe/Paris", ZoneId::of, ZoneId.class),

	CURRENCY("currency", "a currency", "EUR", Currency::getInstance, Currency.class),

	URI("uri-reference", "a URI", "https://example.com/", java.net.URI::create, java.net.URI.class),

	UUID("uuid", "a UUID", "123e4567-e89b-42d3-a456-426614174000", TextFormat::parseUuid, java.util.UUID.class);

	private final String label;

	private final String displayName;

	private final String example;

	@SuppressWarnings("ImmutableEnumChecker")
	private final Consumer<String> parser;

	@SuppressWarnings("ImmutableEnumChecker")
	private final List<Class<?>> types;

	TextFormat(String label, String noun, String example, Consumer<String> parser, Class<?>... types) {
		this.label = label;
		this.displayName = noun;
		this.example = example;
		this.parser = parser;
		this.types = List.of(types);
	}

	static Optional<TextFormat> of(Class<?> type) {
		return Arrays.stream(values()).filter((format) -> format.types.contains(type)).findFirst();
	}

	static Optional<TextFormat> labeled(String label) {
		return Arrays.stream(values()).filter((format) -> format.label.equals(label)).findFirst();
	}

	String label() {
		return this.label;
	}

	String example() {
		return this.example;
	}

	String describeWithExample() {
		return this.displayName + " such as " + this.example;
	}

	boolean accepts(String text) {
		try {
			this.parser.accept(text);
			return true;
		}
		catch (DateTimeException | IllegalArgumentException ex) {
			return false;
		}
	}

	// UUID.fromString accepts groups that are too short, so compare the result with the
	// input.
	private static void parseUuid(String text) {
		if (!java.util.UUID.fromString(text).toString().equalsIgnoreCase(text)) {
			throw new IllegalArgumentException("Not a UUID in its full form");
		}
	}

}
