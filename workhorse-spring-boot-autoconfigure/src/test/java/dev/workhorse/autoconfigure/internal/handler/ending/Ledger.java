package dev.workhorse.autoconfigure.internal.handler.ending;

/**
 * Writes the rows of the table {@code entry}, whose names are unique.
 */
@FunctionalInterface
interface Ledger {

	/**
	 * Insert a row now.
	 */
	void write(String name);

}
