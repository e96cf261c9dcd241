package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

/**
 * Measures the durations on which loops and workers base their decisions. The clock
 * equals {@link System#nanoTime()} until a test moves or stops it, which affects the
 * whole JVM. A thread that blocks uses a {@link Deadline} instead.
 */
public final class NodeClock {

	private static volatile long nanosAddedByTests;

	/**
	 * The clock's reading while a test has stopped it; otherwise {@code null}.
	 */
	private static volatile @Nullable AtomicLong frozen;

	private NodeClock() {
	}

	/**
	 * Read the clock, which equals {@link System#nanoTime()} unless a test has moved or
	 * stopped it.
	 */
	public static long nanos() {
		AtomicLong still = frozen;
		return ((still != null) ? still.incrementAndGet() : System.nanoTime()) + nanosAddedByTests;
	}

	/**
	 * The time as if the clock had never been stopped.
	 */
	public static long runningNanos() {
		return System.nanoTime() + nanosAddedByTests;
	}

	/**
	 * Move the clock forward. Only tests call it.
	 */
	public static synchronized void advance(Duration time) {
		if (time.isNegative()) {
			throw new IllegalArgumentException("The node's clock cannot go back: " + time);
		}
		nanosAddedByTests += time.toNanos();
	}

	/**
	 * Stop the clock, so that timing decisions in a test do not depend on the speed of
	 * the machine. Each reading still adds a nanosecond, which keeps events in order.
	 * Only tests call it.
	 */
	public static synchronized void freeze() {
		if (frozen == null) {
			frozen = new AtomicLong(System.nanoTime());
		}
	}

	/**
	 * Let the clock run again, and catch up on the time for which it stood still.
	 */
	public static synchronized void thaw() {
		frozen = null;
	}

}
