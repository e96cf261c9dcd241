package dev.workhorse.internal.observation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Stands in for an application's exception in the log, if that would print huge messages,
 * such as one that quotes a payload. It has the same stack traces, and the start of each
 * message.
 */
public final class LoggedError extends RuntimeException {

	/**
	 * The max total length of the messages of an exception that is logged as it is. It is
	 * generous, because error trackers need the original.
	 */
	private static final int MAX_ORIGINAL_LENGTH = 50_000;

	private static final int MAX_SHORTENED_LENGTH = 2_000;

	private static final int MAX_SHORTENED_CAUSES = 10;

	private static final int MAX_SHORTENED_SUPPRESSED = 5;

	private LoggedError(Throwable original) {
		super(original.getClass().getName() + ": " + shorten(message(original)));
		try {
			setStackTrace(original.getStackTrace());
		}
		catch (Throwable ex) {
			setStackTrace(new StackTraceElement[0]);
		}
	}

	/**
	 * Return the exception to log, which is nearly always the given one.
	 */
	public static Throwable of(Throwable error) {
		if (!hasLongMessages(error)) {
			return error;
		}
		List<Throwable> chain = new ArrayList<>(Causes.of(error));
		if (chain.size() > MAX_SHORTENED_CAUSES) {
			chain.subList(MAX_SHORTENED_CAUSES - 1, chain.size() - 1).clear();
		}
		List<LoggedError> copies = chain.stream().map(LoggedError::new).toList();
		for (int i = 1; i < copies.size(); i++) {
			copies.get(i - 1).initCause(copies.get(i));
		}
		Throwable copy = copies.get(0);
		chain.stream()
			.flatMap((cause) -> Arrays.stream(cause.getSuppressed()))
			.limit(MAX_SHORTENED_SUPPRESSED)
			.forEach((suppressed) -> copy.addSuppressed(new LoggedError(suppressed)));
		return copy;
	}

	private static boolean hasLongMessages(Throwable error) {
		Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		List<Throwable> errors = new ArrayList<>(Causes.of(error));
		long length = 0;
		for (int i = 0; i < errors.size() && length <= MAX_ORIGINAL_LENGTH; i++) {
			Throwable next = errors.get(i);
			if (seen.add(next)) {
				length += message(next).length();
				Arrays.stream(next.getSuppressed()).map(Causes::of).forEach(errors::addAll);
			}
		}
		return length > MAX_ORIGINAL_LENGTH;
	}

	private static String message(Throwable error) {
		try {
			return String.valueOf(error.getMessage());
		}
		catch (Throwable ex) {
			// getMessage() is application code and must not break the worker.
			return "no message";
		}
	}

	private static String shorten(String message) {
		return (message.length() > MAX_SHORTENED_LENGTH)
				? "%s… (%,d characters)".formatted(message.substring(0, MAX_SHORTENED_LENGTH), message.length())
				: message;
	}

}
