package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Threads that call something at a given rate together.
 */
final class Producers {

	/** One would wait for each of its commits. */
	private static final int THREADS = 4;

	private Producers() {
	}

	/**
	 * Begin to call.
	 * @param rate how often a second
	 * @param call what to call, with a number of its own each time
	 * @return the threads, to be shut down
	 */
	static ScheduledExecutorService start(int rate, LongConsumer call) {
		AtomicLong numbers = new AtomicLong();
		ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);
		long period = TimeUnit.SECONDS.toNanos(1) * THREADS / rate;
		for (int i = 0; i < THREADS; i++) {
			ScheduledFuture<?> unused = threads.scheduleAtFixedRate(() -> call.accept(numbers.incrementAndGet()),
					i * period / THREADS, period, TimeUnit.NANOSECONDS);
		}
		return threads;
	}

	/**
	 * Call at the times of a Poisson process, which are the same in every run. Returns
	 * once the last call is under way.
	 * @return the threads, to be shut down
	 */
	static ExecutorService callAtRandom(int rate, Duration length, Runnable call) {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		Random random = new Random(4711);
		long start = System.nanoTime();
		for (long at = 0; at < length.toNanos(); at += (long) (random.nextExponential() * 1e9 / rate)) {
			waitUntil(start + at);
			threads.execute(call);
		}
		return threads;
	}

	static void waitUntil(long nanoTime) {
		while (nanoTime - System.nanoTime() > 0) {
			LockSupport.parkNanos(nanoTime - System.nanoTime());
		}
	}

}
