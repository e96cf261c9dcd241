package dev.workhorse.internal.wakeup;

import java.time.Duration;

/**
 * Measures for how long threads have waited for a connection while none of them got one.
 * The listener checks that after each wait for notifications, and gives its connection up
 * once it has lasted too long.
 */
final class PoolStarvation {

	private static final long MAX_NANOS = Duration.ofSeconds(1).toNanos();

	private final long checkIntervalNanos;

	private long checkedAt;

	private long takenConnections;

	private long starvedNanos;

	/**
	 * Create an instance.
	 * @param checkInterval the longest time between two checks while the node runs
	 * @param now in terms of {@link System#nanoTime()}
	 */
	PoolStarvation(Duration checkInterval, long now) {
		this.checkIntervalNanos = checkInterval.toNanos();
		this.checkedAt = now;
	}

	/**
	 * Note the state of the pool.
	 * @param waitedFor whether a thread waits for a connection
	 * @param taken how many connections threads have got so far
	 */
	void check(boolean waitedFor, long taken, long now) {
		// After a longer time, the whole node has paused, so no thread could get one.
		long elapsed = Math.min(now - this.checkedAt, this.checkIntervalNanos);
		this.starvedNanos = (waitedFor && taken == this.takenConnections) ? this.starvedNanos + elapsed : 0;
		this.takenConnections = taken;
		this.checkedAt = now;
	}

	boolean hasLastedTooLong() {
		return this.starvedNanos >= MAX_NANOS;
	}

}
