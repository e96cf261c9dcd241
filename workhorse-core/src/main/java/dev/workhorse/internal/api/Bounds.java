package dev.workhorse.internal.api;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The documented limits of every request field, and the checks that enforce them before
 * any SQL is sent. Each check returns the value to use, which for a time or a window has
 * the stored precision.
 * <p>
 * Applications need only the constants. The checks are public so that Workhorse's
 * packages can share them.
 */
public final class Bounds {

	/** Longest key in UTF-8 bytes. */
	public static final int MAX_KEY_BYTES = 512;

	/** Longest scope, queue name, job type or event name, in UTF-8 bytes. */
	public static final int MAX_NAME_BYTES = 256;

	/** Maximum number of tags on a job. */
	public static final int MAX_TAGS = 20;

	/** Longest tag in characters. */
	public static final int MAX_TAG_LENGTH = 100;

	/** Highest priority; the lowest is 0. */
	public static final int MAX_PRIORITY = 100;

	/** Maximum number of attempts for a job. */
	public static final int MAX_ATTEMPTS = 100;

	private static final int MAX_ATTEMPTS_WITH_PROGRESS = 10_000;

	/** Highest limit on concurrency that an operator or a plan can set. */
	public static final int MAX_CONCURRENCY = 10_000;

	/** Highest rate limit that an operator or a plan can set. */
	public static final int MAX_STARTS_PER_PERIOD = 1_000_000;

	/** Maximum number of requests in a batch. */
	public static final int MAX_BATCH = 1_000;

	/** The max number of prerequisites of a dependent job. */
	public static final int MAX_PREREQUISITES = 1_000;

	/**
	 * The max number of member jobs in a group, which is a set of jobs that are enqueued
	 * together with a callback job.
	 */
	public static final int MAX_MEMBERS = 100_000;

	/** Maximum number of entries on one page of results. */
	public static final int MAX_PAGE = 1_000;

	/** The max number of characters in a new cron expression. */
	public static final int MAX_CRON_LENGTH = 10_000;

	/** Longest time to live (ttl) of a key, debounce or throttle window, or timeout. */
	public static final Duration MAX_WINDOW = Duration.ofDays(365);

	/** Maximum retention of a finished job. */
	public static final Duration MAX_RETENTION = Duration.ofDays(3_650);

	/**
	 * The latest time that a request may name.
	 */
	public static final Instant LATEST_TIME = Instant.parse("9999-12-31T23:59:59Z");

	private static final String SIGNAL_PREFIX = "workhorse.signal/";

	private static final int MAX_SIGNAL_NAME_BYTES = 200;

	private static final String ALLOWED_CHARACTERS = "not blank, without NUL or unpaired surrogates";

	private Bounds() {
	}

	/**
	 * Check a key.
	 * @param value the key
	 * @return the key
	 */
	public static String key(@Nullable String value) {
		return key("key", value);
	}

	/**
	 * Check a key, reporting errors under the given field name.
	 * @param field the name of the field, for the message
	 * @param value the key
	 * @return the key
	 */
	public static String key(String field, @Nullable String value) {
		return requireValidText(field, value, MAX_KEY_BYTES);
	}

	/**
	 * Check a name: a scope, queue, type or event.
	 * @param field the name of the field, for the message
	 * @param value the name
	 * @return the name
	 */
	public static String name(String field, @Nullable String value) {
		return requireValidText(field, value, MAX_NAME_BYTES);
	}

	/**
	 * Check the name of an event that is emitted or subscribed to.
	 * @param value the name
	 * @return the name
	 */
	public static String event(@Nullable String value) {
		String event = name("event", value);
		if (event.startsWith(SIGNAL_PREFIX)) {
			throw new InvalidRequestException("event", "a name without the reserved prefix " + SIGNAL_PREFIX,
					"'" + event + "'");
		}
		return event;
	}

	/**
	 * Check the job id and the name of a signal (a message sent to one job). A signal is
	 * stored as an event, whose name this method builds from both.
	 * @param jobId the job
	 * @param name the name of the signal
	 * @return the name of the event that carries the signal
	 */
	public static String signalEvent(@Nullable UUID jobId, @Nullable String name) {
		if (jobId == null) {
			throw new InvalidRequestException("jobId", "the id of a job", "null");
		}
		return SIGNAL_PREFIX + jobId + "/" + requireValidText("signal", name, MAX_SIGNAL_NAME_BYTES);
	}

	/**
	 * Read a duration such as {@code 90d}, {@code 1h30m} or {@code P90D}.
	 * @param field the name to use in the error message
	 * @param text the duration, which must have a unit
	 * @return the duration
	 */
	public static Duration duration(String field, String text) {
		return DurationText.parse(field, text);
	}

	/**
	 * Check a ttl or a window, and round it up to the stored precision.
	 * @param field the name of the field, for the message
	 * @param value the duration, more than zero and at most 365 days
	 * @return the duration in whole milliseconds
	 */
	public static Duration window(String field, @Nullable Duration value) {
		if (value == null || value.isNegative() || value.isZero() || value.compareTo(MAX_WINDOW) > 0) {
			throw new InvalidRequestException(field, "1 ms to 365 days", String.valueOf(value));
		}
		return roundUp(value);
	}

	/**
	 * Check the delay of a job, and round it up. Callers compute it from a due time,
	 * which may have passed, so a negative delay counts as zero.
	 */
	public static Duration delay(@Nullable Duration value) {
		if (value == null || value.compareTo(MAX_WINDOW) > 0) {
			throw new InvalidRequestException("delay", "at most 365 days (use runAt for a later time)",
					String.valueOf(value));
		}
		return (value.isNegative()) ? Duration.ZERO : roundUp(value);
	}

	private static Duration roundUp(Duration value) {
		return value.plusMillis(1).minusNanos(1).truncatedTo(ChronoUnit.MILLIS);
	}

	/**
	 * Check the interval or fixed delay of a recurring job, or the period by which
	 * {@code Conductor.invoke} throttles or debounces requests: 1 second to 365 days in
	 * whole seconds.
	 * @param field the name of the field, for the message
	 * @param value the length
	 * @return the length
	 */
	public static Duration slot(String field, @Nullable Duration value) {
		if (value == null || value.toSeconds() < 1 || value.compareTo(MAX_WINDOW) > 0 || value.toNanosPart() != 0) {
			throw new InvalidRequestException(field, "1 second to 365 days in whole seconds", String.valueOf(value));
		}
		return value;
	}

	/**
	 * Check how long finished jobs are kept: 0 to 3,650 days.
	 * @param field the name of the field, for the message
	 * @param value the duration
	 * @return the duration
	 */
	public static Duration retention(String field, Duration value) {
		if (value.isNegative() || value.compareTo(MAX_RETENTION) > 0) {
			throw new InvalidRequestException(field, "0 to 3,650 days", value.toString());
		}
		return value;
	}

	/**
	 * Check a priority: 0 to 100, higher runs first.
	 * @param value the priority
	 * @return the priority
	 */
	public static int priority(int value) {
		return requireInRange("priority", value, 0, MAX_PRIORITY);
	}

	/**
	 * Check a number of attempts: 1 to 100.
	 * @param value the number of attempts
	 * @return the number of attempts
	 */
	public static int maxAttempts(int value) {
		return requireInRange("maxAttempts", value, 1, MAX_ATTEMPTS);
	}

	/**
	 * Return the number of a job's last attempt, unless it commits another step. It is
	 * bounded, because a handler may take a step with a new name in each attempt.
	 */
	public static int lastAttempt(int maxAttempts, int attemptsBeforeProgress) {
		return Math.max(maxAttempts, Math.min(attemptsBeforeProgress + maxAttempts, MAX_ATTEMPTS_WITH_PROGRESS));
	}

	/**
	 * Check the size of a page of results: 1 to 1,000.
	 * @param most the maximum number of entries
	 * @return the same number
	 */
	public static int page(int most) {
		return requireInRange("most", most, 1, MAX_PAGE);
	}

	/**
	 * Check a point in time and truncate it to the stored precision.
	 * @param field the name of the field, for the message
	 * @param value the time, between the years 1970 and 9999
	 * @return the time in whole microseconds
	 */
	public static Instant time(String field, @Nullable Instant value) {
		if (value == null || value.isBefore(Instant.EPOCH) || value.isAfter(LATEST_TIME)) {
			throw new InvalidRequestException(field, "a time between 1970-01-01 and " + LATEST_TIME,
					String.valueOf(value));
		}
		return value.truncatedTo(ChronoUnit.MICROS);
	}

	/**
	 * Check and sort tags.
	 * @param values the tags, duplicates allowed
	 * @return the tags, sorted and without duplicates
	 */
	public static List<String> tags(Collection<String> values) {
		TreeSet<String> sorted = new TreeSet<>();
		for (String tag : values) {
			sorted.add(tag("tags", tag));
		}
		if (sorted.size() > MAX_TAGS) {
			throw new InvalidRequestException("tags", "at most %d".formatted(MAX_TAGS), "%d".formatted(sorted.size()));
		}
		return List.copyOf(sorted);
	}

	/**
	 * Check one tag.
	 */
	public static String tag(String field, @Nullable String tag) {
		String defect = describeInvalidText(tag);
		if (tag == null || defect != null) {
			throw new InvalidRequestException(field, "each " + ALLOWED_CHARACTERS, String.valueOf(defect));
		}
		int length = tag.codePointCount(0, tag.length());
		if (length > MAX_TAG_LENGTH) {
			throw new InvalidRequestException(field, "1 to %d characters each".formatted(MAX_TAG_LENGTH),
					"%d characters".formatted(length));
		}
		return tag;
	}

	/**
	 * Refuse {@code null}, which a statement could take for "any".
	 */
	public static <T> T required(String field, @Nullable T value) {
		if (value == null) {
			throw new InvalidRequestException(field, "given", "null");
		}
		return value;
	}

	private static int requireInRange(String field, int value, int least, int most) {
		if (value < least || value > most) {
			throw new InvalidRequestException(field, "%d to %d".formatted(least, most), Integer.toString(value));
		}
		return value;
	}

	private static String requireValidText(String field, @Nullable String value, int maxBytes) {
		String defect = describeInvalidText(value);
		if (value == null || defect != null) {
			throw new InvalidRequestException(field, "1 to " + maxBytes + " UTF-8 bytes, " + ALLOWED_CHARACTERS,
					String.valueOf(defect));
		}
		int bytes = value.getBytes(StandardCharsets.UTF_8).length;
		if (bytes > maxBytes) {
			throw new InvalidRequestException(field, "1 to " + maxBytes + " UTF-8 bytes", bytes + " bytes");
		}
		return value;
	}

	private static @Nullable String describeInvalidText(@Nullable String value) {
		if (value == null) {
			return "null";
		}
		if (value.isBlank()) {
			return (value.isEmpty()) ? "empty" : "blank";
		}
		if (value.indexOf('\0') >= 0) {
			return "text with NUL at index " + value.indexOf('\0');
		}
		int surrogate = unpairedSurrogate(value);
		return (surrogate >= 0) ? "text with an unpaired surrogate at index " + surrogate : null;
	}

	/**
	 * Find a surrogate that is not half of a pair, which UTF-8 cannot encode.
	 * @param value the text to search
	 * @return the index of the first one, or -1
	 */
	public static int unpairedSurrogate(String value) {
		int codePoint;
		for (int i = 0; i < value.length(); i += Character.charCount(codePoint)) {
			codePoint = value.codePointAt(i);
			if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
				return i;
			}
		}
		return -1;
	}

}
