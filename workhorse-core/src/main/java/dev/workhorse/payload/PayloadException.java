package dev.workhorse.payload;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a payload or result could not be written as JSON, or JSON could not be read
 * as the declared type.
 */
public class PayloadException extends WorkhorseException {

	/** The part of the JSON that could not be read. */
	private final String path;

	/**
	 * Create the exception.
	 * @param message what could not be done, and the next step
	 * @param cause the failure of the JSON library
	 */
	public PayloadException(String message, @Nullable Throwable cause) {
		this(message, "", cause);
	}

	/**
	 * Create the exception for a part of the JSON that could not be read.
	 * @param message what could not be done, and the next step
	 * @param path the part, such as {@code lines[0].amount}
	 * @param cause the failure of the JSON library
	 */
	public PayloadException(String message, String path, @Nullable Throwable cause) {
		super(PrintableText.of(message), cause);
		this.path = path;
	}

	/**
	 * Return the part of the JSON that could not be read.
	 * @return a path such as {@code lines[0].amount}, or empty text if it is not known or
	 * the whole value is wrong
	 */
	public String path() {
		return this.path;
	}

}
