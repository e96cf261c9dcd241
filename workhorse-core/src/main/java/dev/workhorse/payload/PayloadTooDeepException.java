package dev.workhorse.payload;

/**
 * A payload or result is nested beyond the depth limit, possibly because it contains
 * itself.
 */
public class PayloadTooDeepException extends PayloadException {

	/**
	 * Create the exception.
	 * @param type what could not be written
	 * @param cause the failure of the JSON library
	 */
	public PayloadTooDeepException(Class<?> type, Throwable cause) {
		super("Cannot write %s as JSON: it is nested too deeply or contains itself; flatten it"
			.formatted(type.getName()), cause);
	}

}
