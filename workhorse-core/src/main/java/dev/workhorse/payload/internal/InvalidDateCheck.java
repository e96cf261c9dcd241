package dev.workhorse.payload.internal;

import java.text.DateFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;

/**
 * Detects invalid dates in text that a person has typed, such as 31 February, which the
 * JDK's parsers silently turn into other dates. The strict modes of those parsers are no
 * alternative: they also refuse valid dates, for patterns as common as
 * {@code dd.MM.yyyy}.
 */
public final class InvalidDateCheck {

	/**
	 * Matches a date without separators, such as 20300131, which Jackson would misread as
	 * milliseconds since 1970.
	 */
	private static final Pattern COMPACT_DATE = Pattern.compile("(19|20)\\d{6}");

	private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

	private static final Pattern FULL_YEAR = Pattern.compile("\\d{4}");

	/**
	 * Matches trailing text that a date parser may ignore without losing information,
	 * such as {@code T00:00:00Z}.
	 */
	private static final Pattern IGNORABLE_SUFFIX = Pattern.compile("[TZ0\\s:.+]*");

	private static final Pattern ISO_TIME = Pattern
		.compile("(?<minute>\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d)(:\\d\\d(\\.\\d+)?)?(?<offset>Z|[+-][\\d:]+)?");

	/**
	 * Matches trailing text that a date format may leave unparsed because it is more
	 * precise than the format: the time of day, or its seconds. A time zone offset alone
	 * does not match.
	 */
	private static final Pattern MORE_PRECISE_SUFFIX = Pattern.compile("T.*|[:.][\\d:.]+(Z|\\+[0:]+)?");

	/** A day of the month that exists in every month, as does the day after it. */
	private static final int DAY_IN_EVERY_MONTH = 27;

	private InvalidDateCheck() {
	}

	/**
	 * Return whether the class is a date, time or time zone type, whose parsed values
	 * must be checked with {@link #valueMatchesText}.
	 */
	public static boolean isDateOrTimeType(Class<?> type) {
		return Temporal.class.isAssignableFrom(type) || Date.class.isAssignableFrom(type)
				|| Calendar.class.isAssignableFrom(type) || type == TimeZone.class;
	}

	/**
	 * Return the format with which Jackson reads a {@link Date} that has these settings.
	 */
	public static Format dateFormat(JsonFormat.Value declared, Locale locale, DateFormat standard, TimeZone zone) {
		DateFormat parser = (declared.hasPattern())
				? new SimpleDateFormat(declared.getPattern(), (declared.hasLocale()) ? declared.getLocale() : locale)
				: standard;
		return new Format(parser, (declared.hasTimeZone()) ? declared.getTimeZone() : zone);
	}

	/**
	 * Return whether a parsed date, time or time zone matches the text that it was read
	 * from.
	 * @param typed the JSON string or number, without quotes
	 * @param value the value that was read from it
	 * @param format supplies the format with which a {@link Date} or {@link Calendar} was
	 * read
	 * @param reader reads other text in the same way, and returns {@code null} if it
	 * cannot
	 * @return {@code false} if the parser has replaced or ignored a part of the text
	 */
	public static boolean valueMatchesText(String typed, Object value, Supplier<Format> format,
			Function<String, @Nullable Object> reader) {
		String text = typed.strip();
		if (text.isEmpty() || value instanceof java.sql.Time) {
			return true;
		}
		if (value instanceof TimeZone zone) {
			// TimeZone turns an unknown zone id into GMT, so accept GMT only if the text
			// says so.
			return !zone.getID().equals("GMT") || text.equals("GMT");
		}
		return (value instanceof Temporal) ? dayExistsInMonth(text, value, reader)
				: matchesFormatStrictly(text, format.get());
	}

	/**
	 * Return whether the day in the text exists in its month. A formatter silently moves
	 * a day such as 31 April to the last day of the month. The formatter may be the
	 * application's, so detect this by parsing altered text: the day was moved if the day
	 * before gives the same value, and the 27th does not.
	 */
	private static boolean dayExistsInMonth(String text, Object value, Function<String, @Nullable Object> reader) {
		for (int day = DAY_IN_EVERY_MONTH + 2; day <= 31; day++) {
			String digits = String.valueOf(day);
			for (int at = text.indexOf(digits); at >= 0; at = text.indexOf(digits, at + 1)) {
				String before = text.substring(0, at);
				String after = text.substring(at + digits.length());
				if (value.equals(reader.apply(before + (day - 1) + after))
						&& !value.equals(reader.apply(before + DAY_IN_EVERY_MONTH + after))) {
					return false;
				}
			}
		}
		return true;
	}

	private static boolean matchesFormatStrictly(String text, Format format) {
		DateFormat strict = (DateFormat) format.parser().clone();
		strict.setLenient(false);
		String pattern = (strict instanceof SimpleDateFormat simple) ? simple.toPattern() : "";
		if (NUMBER.matcher(text).matches() && !pattern.matches("[yMdHhmsS]+")) {
			return !COMPACT_DATE.matcher(text).matches();
		}
		if (strict instanceof SimpleDateFormat simple && !pattern.contains("a")) {
			// Accept 24-hour times for a pattern without AM/PM. Applications often write
			// hh where they mean HH, and a lenient parser still reads 14:30 correctly
			// with it.
			simple.applyPattern(pattern.replaceAll("h(?=[^']*('[^']*'[^']*)*$)", "H"));
		}
		ParsePosition position = new ParsePosition(0);
		Date date = strict.parse(text, position);
		if (date == null || (pattern.contains("yyyy") && !FULL_YEAR.matcher(text).find())) {
			return false;
		}
		String rest = text.substring(position.getIndex());
		if (pattern.isEmpty() || IGNORABLE_SUFFIX.matcher(rest).matches()) {
			return true;
		}
		Matcher time = ISO_TIME.matcher(text);
		return time.matches() && MORE_PRECISE_SUFFIX.matcher(rest).matches()
				&& (!rest.startsWith("T") || keepsDateInZone(time, format.zone()));
	}

	/**
	 * Return whether a timestamp falls, in the given zone, on the date that its text
	 * begins with. It may not: a browser sends local midnight converted to UTC, which can
	 * be on the previous date.
	 */
	private static boolean keepsDateInZone(Matcher time, TimeZone zone) {
		String offset = time.group("offset");
		// Accept the text if it has no offset, or if the zone is UTC. UTC is Jackson's
		// default, so it does not tell the user's real zone.
		if (offset == null || zone.hasSameRules(TimeZone.getTimeZone(ZoneOffset.UTC))) {
			return true;
		}
		try {
			LocalDateTime written = LocalDateTime.parse(time.group("minute"));
			// A time of 00:00 always means the date in the text, whatever its offset.
			return written.toLocalTime().equals(LocalTime.MIDNIGHT)
					|| LocalDate.ofInstant(written.toInstant(ZoneOffset.of(offset)), zone.toZoneId())
						.equals(written.toLocalDate());
		}
		catch (DateTimeException ex) {
			// Reject a text whose time or offset is invalid.
			return false;
		}
	}

	/**
	 * How Jackson reads a {@link Date}.
	 *
	 * @param parser parses the text
	 * @param zone the zone of the member, or else of the mapper
	 */
	public record Format(DateFormat parser, TimeZone zone) {
	}

}
