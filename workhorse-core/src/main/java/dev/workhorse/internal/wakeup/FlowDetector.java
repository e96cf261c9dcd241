package dev.workhorse.internal.wakeup;

import java.time.Duration;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Tells a steady flow of events from lone events and from bursts. A flow is steady if
 * most of the recent intervals of 20 ms had an event, which takes about 80 random events
 * a second for half a second. Its owner must synchronize the calls.
 */
public final class FlowDetector {

	private static final long INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

	/** With fewer intervals, a flow of half the rate would often look steady. */
	private static final int INTERVALS = 32;

	private static final int MIN_USED_INTERVALS = 25;

	/** A bit for each interval that had an event. The lowest is {@link #latest}. */
	private long used;

	private long latest = currentInterval();

	public void onEvent() {
		moveToNow();
		this.used |= 1;
	}

	public boolean isSteady() {
		moveToNow();
		return Long.bitCount(this.used) >= MIN_USED_INTERVALS;
	}

	boolean hasEnded() {
		moveToNow();
		return this.used == 0;
	}

	private void moveToNow() {
		long passed = Math.max(0, currentInterval() - this.latest);
		this.latest += passed;
		this.used = (this.used << Math.min(passed, INTERVALS)) & ((1L << INTERVALS) - 1);
	}

	private static long currentInterval() {
		return Math.floorDiv(NodeClock.nanos(), INTERVAL_NANOS);
	}

}
