package dev.workhorse.internal.json;

/**
 * How well one form of JSON carries a value, from best to worst.
 */
enum Fidelity {

	/** The reader gets an equal value. */
	EXACT,

	/**
	 * The reader gets the same instant at another offset, or its class's default for
	 * {@code null}. An application can ask for both, so neither is refused.
	 */
	CLOSE,

	/**
	 * The value has a month, which may be written as a number. Jackson counts months from
	 * zero or from one, depending on its version and its settings.
	 */
	AMBIGUOUS,

	/** The reader gets another value. */
	CHANGED,

	/** The JSON cannot be read as the value's class. */
	UNREADABLE;

	boolean isBetterThan(Fidelity other) {
		return compareTo(other) < 0;
	}

}
