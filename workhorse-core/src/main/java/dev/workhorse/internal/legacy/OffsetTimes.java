package dev.workhorse.internal.legacy;

import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.workhorse.internal.json.JsonEquivalence;
import org.jspecify.annotations.Nullable;

/**
 * Compares a payload with one that an earlier release stored. Those releases gave
 * handlers their times in UTC, so a handler that passes one on now repeats its request
 * with another offset.
 */
public final class OffsetTimes {

	private static final Pattern TIME = Pattern
		.compile("(?<!\\\\)\"(\\d{4}-\\d\\d-\\d\\dT[\\d:.]++(Z|[+-][\\d:]++)(?:\\[[\\w/+:-]++])?)\"(?!\\s*:)");

	private OffsetTimes() {
	}

	/**
	 * Whether stored JSON is the given payload with some of its times in UTC.
	 */
	public static boolean matchInUtc(JsonEquivalence equivalence, @Nullable Object payload, String written,
			String stored) {
		return mayHaveLostOffsets(stored, written) && equivalence.matches(payload, written, stored, OffsetTimes::inUtc);
	}

	/**
	 * Whether the stored JSON has a time in UTC, and its other times are all in the
	 * request.
	 */
	private static boolean mayHaveLostOffsets(String stored, String request) {
		return !find(stored, true).isEmpty() && find(request, false).containsAll(find(stored, false));
	}

	private static Set<String> find(String json, boolean utc) {
		return TIME.matcher(json)
			.results()
			.filter((time) -> time.group(2).equals("Z") == utc)
			.map(MatchResult::group)
			.collect(Collectors.toSet());
	}

	private static String inUtc(String json) {
		return TIME.matcher(json).replaceAll((time) -> {
			try {
				return "\"" + ZonedDateTime.parse(time.group(1)).toInstant() + "\"";
			}
			catch (DateTimeParseException ex) {
				// the text only looks like a time
				return time.group();
			}
		});
	}

}
