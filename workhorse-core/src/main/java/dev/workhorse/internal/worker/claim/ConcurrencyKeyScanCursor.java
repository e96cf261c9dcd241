package dev.workhorse.internal.worker.claim;

import java.time.Duration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.scan.OldSnapshot;

/**
 * Scans all concurrency keys of a queue that have ready jobs, one portion (slice) with
 * each claim. After {@link #requestScanOfAllKeys()}, the slices are read in quick
 * succession. Otherwise, about one slice is read each second. While a long transaction
 * holds back vacuum, only requested scans run, and one is requested whenever a claim is
 * due to read the queue from its start.
 */
final class ConcurrencyKeyScanCursor {

	/**
	 * How many concurrency keys one claim reads. This determines how soon the scan finds
	 * a key that has become able to start a job without any notification.
	 */
	static final int KEYS_PER_SLICE = 2_500;

	/**
	 * How long a requested scan pauses between claims, for each key that the last claim
	 * has read. This keeps such scans from occupying the database.
	 */
	private static final Duration PAUSE_PER_KEY = Duration.ofNanos(100_000);

	/**
	 * The min time between two steps of the background scan of all concurrency keys. A
	 * step runs as part of a claim. The time is less than the usual poll interval, so
	 * that the claim after each poll runs a step.
	 */
	private static final Duration MIN_SLICE_INTERVAL = Duration.ofMillis(500);

	/**
	 * The max time between two steps of the background scan of all concurrency keys. A
	 * step runs as part of a claim. The time is more than the usual poll interval, so
	 * that an extra claim is rarely needed just to continue the scan.
	 */
	private static final Duration MAX_SLICE_INTERVAL = Duration.ofMillis(1_100);

	/** Tells whether a long transaction in the database holds back vacuum. */
	private final OldSnapshot snapshot;

	/** The negated priority at which the scan of concurrency keys has stopped. */
	private int cursorRank = Short.MIN_VALUE;

	private String cursorKey = RoundRobinCursor.BEFORE_ALL_KEYS;

	/**
	 * How many more times the scan must reach the last concurrency key, so that every key
	 * has been read since the latest {@link #requestScanOfAllKeys()}.
	 */
	private int remainingPasses;

	private long lastKeysScannedAt = NodeClock.nanos();

	private int lastScannedKeyCount;

	private boolean currentClaimScansKeys;

	ConcurrencyKeyScanCursor(OldSnapshot snapshot) {
		this.snapshot = snapshot;
	}

	/**
	 * Request that every key is read once more. A scan that is under way continues
	 * instead of restarting, or frequent requests would keep it from ever reaching the
	 * last keys.
	 */
	void requestScanOfAllKeys() {
		this.remainingPasses = (isAtStart()) ? 1 : 2;
	}

	void reset() {
		this.cursorRank = Short.MIN_VALUE;
		this.cursorKey = RoundRobinCursor.BEFORE_ALL_KEYS;
		this.remainingPasses = 0;
		this.lastScannedKeyCount = 0;
	}

	private boolean isAtStart() {
		return this.cursorRank == Short.MIN_VALUE;
	}

	/**
	 * Add the SQL parameters that say which batch of concurrency keys, if any, the next
	 * claim scans.
	 */
	void addSliceParameters(ObjectNode search) {
		this.currentClaimScansKeys = (this.remainingPasses > 0) ? untilNextSlice().isZero()
				: !this.snapshot.exists() && remainingOf(MIN_SLICE_INTERVAL).isZero();
		search.put("slice", (this.currentClaimScansKeys) ? KEYS_PER_SLICE : 0)
			.put("after_rank", this.cursorRank)
			.put("after_key", this.cursorKey);
	}

	/**
	 * Move the scan position past the portion (slice) of concurrency keys that a claim
	 * has just read.
	 * @return whether this one slice covered all keys
	 */
	boolean advancePastSlice(Slice slice) {
		if (!this.currentClaimScansKeys) {
			return false;
		}
		boolean whole = isAtStart() && slice.size() < KEYS_PER_SLICE;
		this.lastKeysScannedAt = NodeClock.nanos();
		this.lastScannedKeyCount = slice.size();
		if (slice.size() < KEYS_PER_SLICE) {
			this.cursorRank = Short.MIN_VALUE;
			this.cursorKey = RoundRobinCursor.BEFORE_ALL_KEYS;
			this.remainingPasses = Math.max(0, this.remainingPasses - 1);
		}
		else {
			this.cursorRank = slice.lastRank();
			this.cursorKey = slice.lastKey();
		}
		return whole;
	}

	/**
	 * How long until the next claim is needed to continue the scan. Each claim reads one
	 * portion (slice) of the concurrency keys.
	 */
	Duration untilNextSlice() {
		if (this.remainingPasses > 0) {
			return remainingOf(PAUSE_PER_KEY.multipliedBy(this.lastScannedKeyCount));
		}
		return (this.snapshot.exists()) ? SlotClaim.UNTIL_WOKEN : remainingOf(MAX_SLICE_INTERVAL);
	}

	private Duration remainingOf(Duration interval) {
		return Duration.ofNanos(Math.max(0, this.lastKeysScannedAt + interval.toNanos() - NodeClock.nanos()));
	}

	/**
	 * The keys that one claim has read.
	 *
	 * @param size their number
	 * @param lastRank the priority of the last one, negated
	 * @param lastKey the last one
	 */
	record Slice(int size, int lastRank, String lastKey) {
	}

}
