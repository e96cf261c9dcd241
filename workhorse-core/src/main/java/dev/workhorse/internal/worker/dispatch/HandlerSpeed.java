package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;

/**
 * How long the handlers of a queue take, as a moving average that follows slow-downs at
 * once and speed-ups gradually.
 */
final class HandlerSpeed {

	private static final double NEW_SAMPLE_WEIGHT = 0.1;

	private volatile double averageNanos = Double.MAX_VALUE;

	void recordHandlerDuration(long nanos) {
		double average = this.averageNanos;
		boolean slower = nanos > average || average == Double.MAX_VALUE;
		// No lock: an update that is lost to another thread only leaves the average
		// slightly outdated.
		this.averageNanos = (slower) ? nanos : average + NEW_SAMPLE_WEIGHT * (nanos - average);
	}

	/**
	 * Estimate how many jobs {@code slots} handler threads finish within the given time,
	 * up to {@code maxJobs}.
	 */
	int jobsWithin(Duration time, int slots, int maxJobs) {
		return (int) Math.min(maxJobs, slots * (time.toNanos() / Math.max(1.0, this.averageNanos)));
	}

}
