package dev.workhorse.payload.internal;

import java.util.OptionalInt;

import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a payload or result is nested beyond the depth limit, possibly because it
 * contains itself.
 */
public class PayloadTooDeepException extends PayloadException {

	private static final String NEXT_STEP = "flatten it";

	/** The depth limit of the codec, if it is known. */
	private final @Nullable Integer maxDepth;

	/**
	 * Create the exception for a codec that does not know its limit.
	 * @param type what could not be written
	 * @param cause the failure of the JSON library
	 */
	public PayloadTooDeepException(Class<?> type, Throwable cause) {
		super("Cannot write %s as JSON: it is nested too deeply or contains itself; %s".formatted(type.getName(),
				NEXT_STEP), cause);
		this.maxDepth = null;
	}

	/**
	 * Create the exception.
	 * @param type what could not be written
	 * @param maxDepth the number of levels that the codec writes
	 * @param cause the failure of the JSON library
	 */
	public PayloadTooDeepException(Class<?> type, int maxDepth, Throwable cause) {
		super("Cannot write %s as JSON: it is nested deeper than %,d levels or contains itself; %s"
			.formatted(type.getName(), maxDepth, NEXT_STEP), cause);
		this.maxDepth = maxDepth;
	}

	/**
	 * Return the number of levels that the codec writes.
	 * @return the limit, or empty if the codec has not named it
	 */
	public OptionalInt maxDepth() {
		return (this.maxDepth != null) ? OptionalInt.of(this.maxDepth) : OptionalInt.empty();
	}

}
