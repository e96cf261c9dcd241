package dev.workhorse.handler;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;

/**
 * Thrown to a handler when its wait for a child, event or signal has timed out. Every
 * later attempt gets the same exception.
 */
public class WaitTimeoutException extends WorkhorseException {

	/** The name of the step that waited. */
	private final String step;

	/**
	 * Create the exception.
	 * @param step the name of the step that waited
	 */
	public WaitTimeoutException(String step) {
		super("Step '%s' timed out while waiting; catch this exception to continue".formatted(PrintableText.of(step)));
		this.step = step;
	}

	/**
	 * The step that waited.
	 * @return the name of the step
	 */
	public String step() {
		return this.step;
	}

}
