package dev.workhorse.internal.worker.scan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import dev.workhorse.internal.loop.NodeClock;

/**
 * What the polls of one job store have learned about an old snapshot. It keeps the index
 * entries of ended jobs, which a scan from the start has to read one by one.
 */
public final class OldSnapshot {

	/** A snapshot is old once it keeps so many ended attempts. */
	public static final int MIN_DEAD_ATTEMPTS = 2_000;

	/** Sweeps are a second apart for so many dead attempts, so their load is constant. */
	private static final int DEAD_ATTEMPTS_PER_SECOND = 20_000;

	private static final Duration MAX_SWEEP_INTERVAL = Duration.ofMinutes(1);

	private volatile long deadAttempts;

	private volatile ClockReading clock = new ClockReading(Instant.EPOCH, NodeClock.nanos());

	public void onCount(long deadAttempts) {
		this.deadAttempts = deadAttempts;
	}

	public void onClock(Instant databaseTime) {
		this.clock = new ClockReading(databaseTime, NodeClock.nanos());
	}

	public boolean exists() {
		return this.deadAttempts > 0;
	}

	/**
	 * The time between two scans from the start; zero without an old snapshot.
	 */
	public Duration sweepInterval() {
		Duration interval = Duration.ofSeconds(this.deadAttempts).dividedBy(DEAD_ATTEMPTS_PER_SECOND);
		return Collections.min(List.of(interval, MAX_SWEEP_INTERVAL));
	}

	/**
	 * The database's time, or slightly earlier.
	 */
	public Instant now() {
		ClockReading last = this.clock;
		return last.time().plusNanos(NodeClock.nanos() - last.receivedAt());
	}

	private record ClockReading(Instant time, long receivedAt) {
	}

}
