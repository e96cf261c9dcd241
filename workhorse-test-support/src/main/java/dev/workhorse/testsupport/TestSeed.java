package dev.workhorse.testsupport;

import java.util.Random;

/**
 * The seed of all random draws. It is fixed, unless {@code -Dworkhorse.test.seed} gives
 * another, as the nightly build does.
 */
public final class TestSeed {

	static final String PROPERTY = "workhorse.test.seed";

	private static final Random SHARED = new Random(or(1));

	private TestSeed() {
	}

	/**
	 * Returns the seed for this run.
	 * @param fixed the test's own seed
	 * @return the given seed, or else the fixed one
	 */
	public static long or(long fixed) {
		return Long.getLong(PROPERTY, fixed);
	}

	/**
	 * Returns the generator for handlers and other threads whose order no seed repeats.
	 * @return the same generator on every call
	 */
	public static Random shared() {
		return SHARED;
	}

}
