package dev.workhorse.benchmarks;

/**
 * What every job of every contender carries.
 *
 * @param number the number of the job
 * @param text the rest of its bytes
 */
public record Payload(long number, String text) {

	static final int SMALL_BYTES = 200;

	/** About what the names and the number take. */
	private static final int OTHER_BYTES = 30;

	private static final String SMALL = text(SMALL_BYTES);

	/**
	 * Return the text that makes about so many bytes of JSON.
	 */
	static String text(int bytes) {
		return "x".repeat(bytes - OTHER_BYTES);
	}

	static Payload small(long number) {
		return new Payload(number, SMALL);
	}

}
