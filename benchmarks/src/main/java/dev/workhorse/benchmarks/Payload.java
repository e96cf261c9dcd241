package dev.workhorse.benchmarks;

/**
 * What every job of every contender carries.
 *
 * @param number the number of the job
 * @param text the rest of its bytes
 */
public record Payload(long number, String text) {

	/** Makes about 200 bytes of JSON. */
	private static final String SMALL = "x".repeat(170);

	static Payload small(long number) {
		return new Payload(number, SMALL);
	}

}
