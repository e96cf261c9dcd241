package dev.workhorse.handler;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;

/**
 * Thrown when a handler's steps do not match the stored ones: the handler reused a name
 * for a different kind of step, or reached a finished step twice. It is also the cause
 * with which a job is held, because its handler has changed while it waited.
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
