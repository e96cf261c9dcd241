package dev.workhorse.internal.storeddata;

import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.workhorse.internal.json.JsonEquivalence;
import org.jspecify.annotations.Nullable;

/**
 * Compares a payload with one that an earlier release stored, ignoring the offsets of
 * times. Earlier releases converted times to UTC before they reached a handler. A handler
 * that copies such a time into a request now sends the same request with another offset.
 */
public final class OffsetTimes {

	private static final Pattern TIME = Pattern
		.compile("(?<!\\\\)\"(\\d{4}-\\d\\d-\\d\\dT[\\d:.]++(Z|[+-][\\d:]++)(?:\\[[\\w/+:-]++])?)\"(?!\\s*:)");

	private OffsetTimes() {
	}

	/**
	 * Whether stored JSON equals the given payload, except that some of its times were
	 * converted to UTC.
	 */
	public static boolean matchesWithTimesInUtc(JsonEquivalence equivalence, @Nullable Object payload, String written,
			String stored) {
		return mayHaveLostOffsets(stored, written) && equivalence.matches(payload, written, stored, OffsetTimes::inUtc);
	}

	/**
	 * Whether the stored JSON has at least one time in UTC, and each of its times with
	 * another offset also appears in the request.
	 */
	private static boolean mayHaveLostOffsets(String stored, String request) {
		return !findTimes(stored, true).isEmpty() && findTimes(request, false).containsAll(findTimes(stored, false));
	}

	/**
	 * Return the times in JSON text: those in UTC if {@code utc} is true, otherwise those
	 * with another offset.
	 */
	private static Set<String> findTimes(String json, boolean utc) {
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
				// The text matches the pattern but is not a valid time, so leave it
				// unchanged.
				return time.group();
			}
		});
	}

}
