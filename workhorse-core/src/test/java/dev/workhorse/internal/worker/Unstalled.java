package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import dev.workhorse.testsupport.Polling;

/**
 * For tests of short times on the node's clock, which keeps running between the moves of
 * a test.
 */
public final class Unstalled {

	private Unstalled() {
	}

	/**
	 * Observe a scenario that can be repeated, in a run that took less real time than the
	 * limit. The result plays no part in that choice.
	 */
	public static <T> T within(Duration limit, Supplier<T> scenario) {
		AtomicReference<T> observed = new AtomicReference<>();
		Polling.await("a run within " + limit).until(() -> {
			long start = System.nanoTime();
			observed.set(scenario.get());
			return System.nanoTime() - start < limit.toNanos();
		});
		return observed.get();
	}

}
