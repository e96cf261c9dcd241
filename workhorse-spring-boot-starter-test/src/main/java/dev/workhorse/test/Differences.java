package dev.workhorse.test;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports where a test does not run a job as a worker would.
 *
 * @param strict whether a difference fails the test; otherwise it is logged
 */
record Differences(boolean strict) {

	private static final Logger logger = LoggerFactory.getLogger(JobTester.class);

	void report(String difference) {
		if (this.strict) {
			throw new AssertionError(difference);
		}
		logger.warn("{}. With @AutoConfigureWorkhorse(strict = true), this fails the test", difference);
	}

}
