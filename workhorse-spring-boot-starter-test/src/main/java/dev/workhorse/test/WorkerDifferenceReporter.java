package dev.workhorse.test;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the cases in which a test runs a job differently than a real worker would.
 *
 * @param configuredAsStrict whether such a case fails any test; otherwise, it fails only
 * a crash test, and is logged in other tests
 */
record WorkerDifferenceReporter(boolean configuredAsStrict) {

	private static final Logger logger = LoggerFactory.getLogger(JobTester.class);

	/**
	 * Whether a difference from a real worker fails the current test, instead of being
	 * logged.
	 */
	boolean failsOnDifference() {
		return this.configuredAsStrict || CrashRun.isActive();
	}

	void report(String difference) {
		if (failsOnDifference()) {
			throw new AssertionError(difference);
		}
		logger.warn("{}. With @AutoConfigureWorkhorse(strict = true), this fails the test", difference);
	}

}
