package dev.workhorse.internal.loop;

import java.time.Duration;

/**
 * Measures the durations on which loops and workers base their decisions. It is
 * {@link System#nanoTime()} until a test moves it, and like that it serves the whole JVM.
 * The deadline of a thread that blocks uses {@code nanoTime} itself, because no move
 * would wake the thread.
 */
public final class NodeClock {

	private static volatile long advanced;

	private NodeClock() {
	}

	public static long nanos() {
		return System.nanoTime() + advanced;
	}

	/**
	 * Move the clock forward. Only tests call it.
	 */
	public static synchronized void advance(Duration time) {
		if (time.isNegative()) {
			throw new IllegalArgumentException("The node's clock cannot go back: " + time);
		}
		advanced += time.toNanos();
	}

}
