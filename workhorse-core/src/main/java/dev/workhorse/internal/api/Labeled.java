package dev.workhorse.internal.api;

import java.util.Locale;

/**
 * A constant with a label for the database, metrics and JSON: its name in lower case,
 * with hyphens.
 */
public interface Labeled {

	/**
	 * The constant's name in Java.
	 * @return the name
	 */
	String name();

	/**
	 * The name used in the database, metrics and JSON.
	 * @return the name
	 */
	default String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/**
	 * Find a constant by its label.
	 * @param <E> the type of the constant
	 * @param type the type of the constant
	 * @param label the name
	 * @return the constant
	 * @throws IllegalArgumentException if there is none
	 */
	static <E extends Enum<E> & Labeled> E of(Class<E> type, String label) {
		return Enum.valueOf(type, label.toUpperCase(Locale.ROOT).replace('-', '_'));
	}

}
