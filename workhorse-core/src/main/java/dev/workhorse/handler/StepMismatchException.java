package dev.workhorse.handler;

import dev.workhorse.PrintableText;
import dev.workhorse.WorkhorseException;

/**
 * Thrown when a handler's steps do not match the stored ones: the handler reused a name
 * for a different kind of step, or used the same name for a wait in every round of a
 * loop.
 */
public class StepMismatchException extends WorkhorseException {

	private static final long serialVersionUID = -3133415084728037798L;

	/**
	 * Create the exception.
	 * @param message what does not match, and the next step
	 */
	public StepMismatchException(String message) {
		super(PrintableText.of(message));
	}

}
