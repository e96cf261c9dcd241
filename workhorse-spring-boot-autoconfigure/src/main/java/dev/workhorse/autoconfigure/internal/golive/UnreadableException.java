package dev.workhorse.autoconfigure.internal.golive;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a fact cannot be read. The report shows its reason.
 */
final class UnreadableException extends RuntimeException {

	private final String reason;

	UnreadableException(String reason, @Nullable Throwable cause) {
		super(reason, cause);
		this.reason = reason;
	}

	String reason() {
		return this.reason;
	}

}
