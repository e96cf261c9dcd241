package dev.workhorse.handler;

import dev.workhorse.WorkhorseException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a handler to fail its job now: no attempt follows, whatever the retry policy
 * says. It has the same effect if it is a cause of the exception that the handler throws.
 * <p>
 * In contrast, {@code noRetryFor} matches only the exception that the handler throws, or
 * the one inside the wrapper that a future or reflection adds. A job without a
 * transaction also fails at once if the database refuses its result, for example because
 * of its encoding.
 */
public class PermanentFailureException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param message why retrying is pointless
	 */
	public PermanentFailureException(String message) {
		super(message);
	}

	/**
	 * Create the exception.
	 * @param message why retrying is pointless
	 * @param cause what went wrong
	 */
	public PermanentFailureException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
