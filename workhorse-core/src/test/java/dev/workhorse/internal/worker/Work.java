package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Takes real time, so that the handlers and callers of a load overlap. Never use it to
 * wait for something.
 */
public final class Work {

	private Work() {
	}

	public static void simulate(Duration duration) {
		long end = System.nanoTime() + duration.toNanos();
		while (System.nanoTime() - end < 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

}
