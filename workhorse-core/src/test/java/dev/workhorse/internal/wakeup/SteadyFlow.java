package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.FrozenClock;
import dev.workhorse.testsupport.Polling;

/**
 * Makes a queue busy. By the nodes' clock, the jobs are 20 ms apart however slow the
 * machine is.
 */
public final class SteadyFlow {

	private static final int JOBS = 60;

	private SteadyFlow() {
	}

	/**
	 * Enqueue the jobs, and keep the clock frozen until a worker has read its rotation.
	 */
	public static void send(IntConsumer enqueue, BooleanSupplier wasRotationRead) {
		FrozenClock.during(() -> {
			for (int job = 0; job < JOBS; job++) {
				NodeClock.advance(Duration.ofMillis(20));
				enqueue.accept(job);
			}
			Polling.await("the rotation").until(wasRotationRead::getAsBoolean);
			return null;
		});
	}

}
