package dev.workhorse.internal.operations.start;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the application's payload class or validator refuses a payload that an
 * operator has entered. The exception's message quotes no data.
 */
public final class InvalidPayloadException extends RuntimeException {

	private final @Nullable String applicationMessage;

	InvalidPayloadException(String message, @Nullable String applicationMessage) {
		super(message);
		this.applicationMessage = applicationMessage;
	}

	/**
	 * Return the message from the application's code. That message can quote any data, so
	 * it must be masked like the error of an attempt.
	 */
	public @Nullable String applicationMessage() {
		return this.applicationMessage;
	}

}
