package dev.workhorse.handler;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;

/**
 * Thrown when a handler takes a step or emits an event after its attempt has lost its
 * lease, or its job was superseded by a newer request with the same key. Another attempt
 * has taken over, so the handler should end.
 */
public class LeaseLostException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param what the step or event that was refused
	 */
	public LeaseLostException(String what) {
		super("%s was refused because the attempt has lost its lease; return from the handler"
			.formatted(PrintableText.of(what)));
	}

}
