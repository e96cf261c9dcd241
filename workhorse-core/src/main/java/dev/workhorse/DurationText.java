package dev.workhorse;

import java.time.Duration;
import java.util.regex.Pattern;

import org.springframework.format.datetime.standard.DurationFormatterUtils;

/**
 * Reads the durations in annotations and retry policies.
 * <p>
 * Applications do not need this class. It is public so that the packages of Workhorse can
 * share it.
 */
public final class DurationText {

	private static final Pattern ENDS_WITH_UNIT = Pattern.compile(".*[a-zA-Z]");

	private DurationText() {
	}

	/**
	 * Parse a duration such as {@code 90d}, {@code 1h30m} or {@code P90D}.
	 * @param field the name to use in the error message
	 * @param text the duration, which must have a unit
	 * @return the duration
	 * @throws InvalidRequestException if the text is not a duration
	 */
	public static Duration parse(String field, String text) {
		if (!ENDS_WITH_UNIT.matcher(text.strip()).matches()) {
			throw invalid(field, text);
		}
		try {
			return DurationFormatterUtils.detectAndParse(text.strip());
		}
		catch (IllegalArgumentException ex) {
			throw invalid(field, text);
		}
	}

	private static InvalidRequestException invalid(String field, String text) {
		return new InvalidRequestException(field, "a duration such as 15m, 90d or PT1H", "'" + text + "'");
	}

}
