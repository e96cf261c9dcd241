package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.text.ParseException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.regex.Pattern;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.format.datetime.standard.InstantFormatter;

/**
 * Parses the times that people type, which the actuator would refuse or misread.
 */
final class Times {

	private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

	/**
	 * Epoch milliseconds have 12 or 13 digits. Other numbers are dates, seconds or
	 * offsets.
	 */
	private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("\\+?0*[1-9](\\d{0,10}|\\d{13})");

	private Times() {
	}

	static Instant parse(String name, String text) {
		if (AMBIGUOUS_NUMBER.matcher(text).matches()) {
			throw notATime(name);
		}
		try {
			if (DATE.matcher(text).matches()) {
				return LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
			}
			if (!text.isEmpty() && Character.isLetter(text.charAt(0))) {
				// Spring would read 31 February as the last day of that month
				return DateTimeFormatter.RFC_1123_DATE_TIME.withResolverStyle(ResolverStyle.STRICT)
					.parse(text, Instant::from);
			}
			// the plus sign of an offset arrives as a space unless it was encoded
			return new InstantFormatter().parse(text.replaceFirst("(T\\S+) (\\d\\d:\\d\\d)$", "$1+$2"), Locale.ROOT);
		}
		catch (DateTimeException | ParseException ex) {
			throw notATime(name);
		}
	}

	private static InvalidEndpointRequestException notATime(String name) {
		return Refusal.of(name, "must be a date such as 2026-12-17, or a time such as 2026-12-17T12:00:00Z");
	}

}
