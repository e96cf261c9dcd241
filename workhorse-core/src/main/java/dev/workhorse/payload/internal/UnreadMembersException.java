package dev.workhorse.payload.internal;

import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a mapper could read stored JSON only by dropping members that the class may
 * need.
 */
public final class UnreadMembersException extends PayloadException {

	private final transient @Nullable Object incompleteValue;

	public UnreadMembersException(String message, @Nullable Object incompleteValue) {
		super(message, null);
		this.incompleteValue = incompleteValue;
	}

	/**
	 * Return the value without those members. No handler may get it.
	 */
	public @Nullable Object incompleteValue() {
		return this.incompleteValue;
	}

}
