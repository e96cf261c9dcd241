package dev.workhorse.handler;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.payload.PayloadException;

/**
 * Thrown when a stored value, such as a checkpoint, can no longer be read as the type
 * that the handler asks for.
 */
public class CheckpointReadException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param what what was read, for example {@code checkpoint 'charge'}
	 * @param type the type it was to be read as
	 * @param cause why it could not be read
	 */
	public CheckpointReadException(String what, String type, Throwable cause) {
		super("The stored value of %s cannot be read as %s; %s".formatted(PrintableText.of(what), type, cure(cause)),
				cause);
	}

	// A codec's own refusal names its cure, while a JSON library's failure does not.
	private static String cure(Throwable failure) {
		return (failure instanceof PayloadException && failure.getCause() == null)
				? String.valueOf(failure.getMessage())
				: "make the type compatible with the stored JSON, or rename the step if it may run again";
	}

}
