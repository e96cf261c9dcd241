package dev.workhorse.testsupport;

/**
 * Chooses how many rounds or jobs an expensive test uses. The nightly build sets
 * {@code -Dworkhorse.test.full=true}.
 */
public final class TestSize {

	static final String PROPERTY = "workhorse.test.full";

	private TestSize() {
	}

	/**
	 * Returns the size for this run.
	 * @param quick the size in an ordinary build
	 * @param full the size in the nightly build
	 * @return one of the two
	 */
	public static int of(int quick, int full) {
		return (isFull()) ? full : quick;
	}

	static boolean isFull() {
		return Boolean.getBoolean(PROPERTY);
	}

}
