package dev.workhorse.autoconfigure.actuate;

import java.text.ParseException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.format.datetime.standard.InstantFormatter;

/**
 * Converts the values that the actuator would refuse or misread.
 */
final class ParameterValues {

	private static final Set<String> TIMES = Set.of("from", "until", "runAt");

	private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

	/** Epoch milliseconds have 12 or 13 digits. Other numbers are dates or seconds. */
	private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("[1-9](\\d{0,10}|\\d{13})");

	private ParameterValues() {
	}

	static Map<String, Object> read(Map<String, Object> request) {
		Map<String, Object> values = new HashMap<>(request);
		request.forEach((name, value) -> {
			if (value instanceof Collection) {
				throw Refusal.of(name, "must be given only once");
			}
			if (TIMES.contains(name) && value instanceof String text && !text.isBlank()) {
				values.put(name, time(name, text.strip()));
			}
		});
		return values;
	}

	private static Instant time(String name, String text) {
		if (AMBIGUOUS_NUMBER.matcher(text).matches()) {
			throw notATime(name);
		}
		try {
			if (DATE.matcher(text).matches()) {
				return LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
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
