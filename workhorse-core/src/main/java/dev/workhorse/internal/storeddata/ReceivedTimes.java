package dev.workhorse.internal.storeddata;

import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import dev.workhorse.EnqueueKey;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.observation.WorkhorseInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the times with a UTC offset that the handler on this thread has received.
 * Earlier releases converted these times to UTC, so a key that the handler builds from
 * one was stored in another form. Times are collected only in a schema that an earlier
 * release has used.
 */
public final class ReceivedTimes implements WorkhorseInterceptor {

	private static final int MAX_TIMES = 10_000;

	private static final Pattern TIME = Pattern
		.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d)([\\d:.]*+)([+-]\\d\\d:\\d\\d)");

	private static final ThreadLocal<@Nullable Set<OffsetDateTime>> TIMES_OF_THREAD = new ThreadLocal<>();

	private final KeyHasher hasher;

	public ReceivedTimes(KeyHasher hasher) {
		this.hasher = hasher;
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) throws Exception {
		return callCollectingTimes(proceed);
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		return callCollectingTimes(proceed);
	}

	private <T> T callCollectingTimes(Callable<T> handler) throws Exception {
		if (!this.hasher.mayHaveEarlierReleaseKeys()) {
			return handler.call();
		}
		TIMES_OF_THREAD.set(new HashSet<>());
		try {
			return handler.call();
		}
		finally {
			TIMES_OF_THREAD.remove();
		}
	}

	/**
	 * Remember the times in JSON that the handler is about to receive.
	 * @return the same JSON
	 */
	public static String rememberTimesIn(String json) {
		Set<OffsetDateTime> received = TIMES_OF_THREAD.get();
		if (received != null && mayHaveOffset(json)) {
			TIME.matcher(json)
				.results()
				.limit(MAX_TIMES - received.size())
				.map(ReceivedTimes::parse)
				.filter(Objects::nonNull)
				.forEach(received::add);
		}
		return json;
	}

	/**
	 * Look for the sign and colon of an offset such as {@code +01:00}. This pre-check is
	 * far cheaper than the regular expression.
	 */
	private static boolean mayHaveOffset(String json) {
		for (int colon = json.indexOf(':', 3); colon >= 0; colon = json.indexOf(':', colon + 1)) {
			char sign = json.charAt(colon - 3);
			if (sign == '+' || sign == '-') {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return the key as an earlier release would have built it, with the times that the
	 * handler received converted to UTC.
	 */
	static EnqueueKey inUtc(EnqueueKey key) {
		Set<OffsetDateTime> received = TIMES_OF_THREAD.get();
		if (received == null || received.isEmpty()) {
			return key;
		}
		String value = TIME.matcher(key.value()).replaceAll((match) -> {
			OffsetDateTime time = parse(match);
			if (time == null || !received.contains(time)) {
				return match.group();
			}
			// Keep the seconds and their fraction exactly as the handler formatted them.
			return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime().truncatedTo(ChronoUnit.MINUTES)
					+ match.group(2) + "Z";
		});
		return new EnqueueKey(key.scope(), value, key.owner());
	}

	private static @Nullable OffsetDateTime parse(MatchResult match) {
		try {
			return OffsetDateTime.parse(match.group());
		}
		catch (DateTimeParseException ex) {
			// The text matches the pattern but is not a valid time.
			return null;
		}
	}

}
