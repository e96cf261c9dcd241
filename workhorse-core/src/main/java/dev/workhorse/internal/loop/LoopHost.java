package dev.workhorse.internal.loop;

import java.util.concurrent.Future;

/**
 * Runs the rounds of loops that have no thread of their own.
 */
@FunctionalInterface
public interface LoopHost {

	Future<?> schedule(Runnable round, long delayNanos);

	/**
	 * Describe a hosted loop for log messages.
	 */
	default String describe(String loop) {
		return loop;
	}

}
