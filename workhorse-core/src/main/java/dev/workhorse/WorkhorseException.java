package dev.workhorse;

import org.jspecify.annotations.Nullable;

/**
 * Base class of Workhorse's exceptions. Database failures are thrown as Spring's
 * {@code DataAccessException} instead.
 */
public abstract class WorkhorseException extends RuntimeException {

	/**
	 * Create an exception.
	 * @param message what went wrong, and what to do about it
	 */
	protected WorkhorseException(String message) {
		super(message);
	}

	/**
	 * Create an exception with a cause.
	 * @param message what went wrong, and what to do about it
	 * @param cause the cause, or {@code null} if there is none
	 */
	protected WorkhorseException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
