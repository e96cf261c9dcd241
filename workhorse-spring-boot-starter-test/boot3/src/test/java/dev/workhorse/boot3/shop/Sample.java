package dev.workhorse.boot3.shop;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Values of many types, among them those that Jackson 2 and 3 write differently. The
 * members are not in alphabetical order, and each JVM iterates the set and the map in an
 * order of its own.
 */
record Sample(String text, String nothing, Optional<String> absent, Instant instant, OffsetDateTime offsetTime,
		LocalDate day, Duration duration, BigDecimal amount, double ratio, long large, DayOfWeek weekday,
		ChronoUnit unit, Month month, Year year, Locale locale, Date date, Set<String> tags,
		Map<String, List<Integer>> counts) {

	@SuppressWarnings("FloatingPointLiteralPrecision") // JDKs print 1e23 differently
	static Sample of(String text) {
		return new Sample(text, null, Optional.empty(), Instant.parse("2030-01-02T03:04:05.123456789Z"),
				OffsetDateTime.parse("2030-01-02T03:04+05:30"), LocalDate.parse("2030-01-02"),
				Duration.ofMillis(90_500), new BigDecimal("12345678901234567890.50"), 1e23, Long.MAX_VALUE,
				DayOfWeek.MONDAY, ChronoUnit.DAYS, Month.MARCH, Year.of(2030), Locale.US, Date.from(Instant.EPOCH),
				Set.of("a", "b", "c", "d", "e", "f"), Map.of("z", List.of(2, 1), "y", List.of(), "x", List.of(0)));
	}

	/**
	 * Fails unless this is what {@link #of} returns for the text.
	 */
	void verify(String text) {
		if (!equals(of(text))) {
			throw new IllegalStateException("Expected %s but read %s".formatted(of(text), this));
		}
	}

}
