package dev.workhorse.chaos;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.testsupport.TestSeed;

/**
 * How the handlers of a node behave.
 */
enum Nature {

	/**
	 * Each takes up to 20 ms. Such nodes lose no lease: a job that one leaves behind
	 * stays for longer than any test waits.
	 */
	CALM(Duration.ofMinutes(10), Duration.ofMinutes(1)) {

		@Override
		void work() {
			pass(TestSeed.shared().nextInt(20));
		}

		@Override
		void mayFail(int percent) {
		}

	},

	/** Some fail, and a few take longer than a lease. */
	WILD(Duration.ofSeconds(2), Duration.ofSeconds(2)) {

		@Override
		void work() {
			int dice = TestSeed.shared().nextInt(200);
			pass((dice == 0) ? lease().toMillis() * 3 / 2 : dice / 5);
			mayFail(5);
		}

		@Override
		void mayFail(int percent) {
			if (TestSeed.shared().nextInt(100) < percent) {
				throw new IllegalStateException("bad luck");
			}
		}

	};

	private final Duration lease;

	private final Duration connectionTimeout;

	Nature(Duration lease, Duration connectionTimeout) {
		this.lease = lease;
		this.connectionTimeout = connectionTimeout;
	}

	Duration lease() {
		return this.lease;
	}

	Duration connectionTimeout() {
		return this.connectionTimeout;
	}

	abstract void work();

	abstract void mayFail(int percent);

	private static void pass(long millis) {
		long end = System.nanoTime() + millis * 1_000_000;
		while (System.nanoTime() - end < 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

}
