package dev.workhorse.autoconfigure.internal.time;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.regex.Pattern;

import dev.workhorse.InvalidRequestException;

/**
 * Parses the timestamps that are given as text in annotations and in requests to
 * Workhorse's Actuator endpoint.
 */
public final class TimeText {

	/**
	 * Matches milliseconds since the epoch: zero, or a number with 12, 13 or 15 digits.
	 * Numbers of other lengths are more likely dates, seconds or offsets.
	 */
	private static final Pattern EPOCH_MILLIS = Pattern.compile("\\+?0*(0|[1-9](\\d{11,12}|\\d{14}))");

	/**
	 * Matches twelve digits that look like a date and time rather than epoch
	 * milliseconds, because they begin as yyyyMMdd, yyMMdd, ddMMyyyy or MMddyyyy.
	 */
	private static final Pattern DATE_TIME_WITHOUT_SEPARATORS = Pattern
		.compile("(?=\\d{12}$)((19|2\\d|99)?\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])|([0-3]\\d){2}20)\\d+");

	private TimeText() {
	}

	/**
	 * Parse a timestamp. A date without a time means the start of that day.
	 * @param zone the time zone to use if the text has no UTC offset
	 */
	public static Instant parse(String field, String text, ZoneId zone) {
		try {
			return read(text.strip(), zone);
		}
		catch (DateTimeException ex) {
			throw new InvalidRequestException(field,
					"a date such as 2026-12-17, or a time such as 2026-12-17T12:00:00Z", "'" + text + "'");
		}
	}

	private static Instant read(String text, ZoneId zone) {
		if (EPOCH_MILLIS.matcher(text).matches() && !DATE_TIME_WITHOUT_SEPARATORS.matcher(text).matches()) {
			return Instant.ofEpochMilli(Long.parseLong(text));
		}
		if (text.matches("\\p{Alpha}.*")) {
			return DateTimeFormatter.RFC_1123_DATE_TIME.withResolverStyle(ResolverStyle.STRICT)
				.parse(text, Instant::from);
		}
		// In a URL, the plus sign of an offset arrives as a space unless it was encoded.
		String iso = text.replaceFirst("^([\\d-]+)[ t]", "$1T").replaceFirst(" (\\d\\d:\\d\\d)$", "+$1");
		if (!iso.contains("T")) {
			return LocalDate.parse(iso).atStartOfDay(zone).toInstant();
		}
		if (iso.matches(".*T[\\d:.]+")) {
			return LocalDateTime.parse(iso).atZone(zone).toInstant();
		}
		// Use Instant.parse for 24:00:00 and leap seconds, which only it accepts. Use
		// OffsetDateTime.parse otherwise, because it also accepts shortened forms, such
		// as a time without seconds.
		return (iso.matches(".*T(24|23:59:60).*")) ? Instant.parse(iso) : OffsetDateTime.parse(iso).toInstant();
	}

}
