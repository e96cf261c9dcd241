package dev.workhorse.handler;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;

/**
 * Thrown when a handler's steps do not match the stored ones: the handler reused a name
 * for a different kind of step, or used the same name for a wait in every round of a
 * loop.
 */
public class StepMismatchException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param message what does not match, and the next step
	 */
	public StepMismatchException(String message) {
		super(PrintableText.of(message));
	}

}
