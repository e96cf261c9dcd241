package dev.workhorse.internal.loop;

import java.util.concurrent.Future;

/**
 * Runs the rounds of loops that have no thread of their own.
 */
@FunctionalInterface
public interface LoopHost {

	/**
	 * Run one iteration of a loop after the given delay.
	 */
	Future<?> schedule(Runnable round, long delayNanos);

	/**
	 * Name a loop that runs on this host's threads, for log messages.
	 */
	default String describe(String loop) {
		return loop;
	}

}
