package dev.workhorse.benchmarks;

import java.math.BigDecimal;

/**
 * How far away the database seems to be. Zero leaves a time as it is on this machine.
 *
 * @param roundTrip the milliseconds that a trivial statement takes
 * @param commit the milliseconds that a commit takes in the server
 */
record Distance(double roundTrip, double commit) {

	static final Distance NONE = new Distance(0, 0);

	/**
	 * Read the value of an option.
	 */
	static double parseMillis(String option, String value) {
		if (!value.matches("\\d+(\\.\\d+)?") || Double.parseDouble(value) > 100) {
			throw new IllegalArgumentException(
					"%s takes milliseconds from 0 to 100, such as 2 or 0.5, not '%s'".formatted(option, value));
		}
		return Double.parseDouble(value);
	}

	/**
	 * Return the options that ask for this distance.
	 */
	String options() {
		return "--round-trip " + plain(this.roundTrip) + " --commit " + plain(this.commit);
	}

	private static String plain(double millis) {
		return BigDecimal.valueOf(millis).stripTrailingZeros().toPlainString();
	}

}
