package dev.workhorse.internal.worker.scan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Tracks whether a long transaction in the database holds an old snapshot, as reported by
 * the polls of one job store. An old snapshot keeps vacuum from removing the index
 * entries of ended jobs, so a scan from the start of an index has to read them all.
 */
public final class OldSnapshot {

	/**
	 * A transaction's snapshot counts as old once it keeps vacuum from removing the index
	 * entries of this many ended attempts.
	 */
	public static final int DEAD_ENTRIES_TO_COUNT_AS_OLD = 2_000;

	/**
	 * The interval between full index scans grows by one second for this many index
	 * entries of ended attempts that vacuum cannot remove. Full scans must read those
	 * entries, so this keeps their load on the database constant.
	 */
	private static final int DEAD_ENTRIES_PER_SECOND_OF_INTERVAL = 20_000;

	private static final Duration MAX_FULL_SCAN_INTERVAL = Duration.ofMinutes(1);

	private volatile long deadIndexEntries;

	private volatile ClockReading clock = new ClockReading(Instant.EPOCH, NodeClock.nanos());

	/**
	 * Set how many index entries of ended attempts vacuum cannot remove.
	 */
	public void updateDeadIndexEntries(long deadAttempts) {
		this.deadIndexEntries = deadAttempts;
	}

	public void updateDatabaseTime(Instant databaseTime) {
		this.clock = new ClockReading(databaseTime, NodeClock.nanos());
	}

	/**
	 * Whether a long transaction currently keeps vacuum from removing dead index entries.
	 */
	public boolean exists() {
		return this.deadIndexEntries > 0;
	}

	/**
	 * The time between two scans from the start of an index. It is zero unless a long
	 * transaction keeps vacuum from removing dead index entries.
	 */
	public Duration fullScanInterval() {
		Duration interval = Duration.ofSeconds(this.deadIndexEntries).dividedBy(DEAD_ENTRIES_PER_SECOND_OF_INTERVAL);
		return Collections.min(List.of(interval, MAX_FULL_SCAN_INTERVAL));
	}

	/**
	 * Estimate the database's current time from its last reported time. The estimate may
	 * be slightly too early.
	 */
	public Instant estimatedDatabaseTime() {
		ClockReading last = this.clock;
		return last.time().plusNanos(NodeClock.nanos() - last.receivedAt());
	}

	private record ClockReading(Instant time, long receivedAt) {
	}

}
