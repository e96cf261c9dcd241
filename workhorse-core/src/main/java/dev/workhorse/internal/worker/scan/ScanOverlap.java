package dev.workhorse.internal.worker.scan;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Decides how far back a repeated scan of a time-ordered index begins. A full scan begins
 * at the start of the index. Without an {@link OldSnapshot}, nearly every scan is a full
 * scan. Any other scan overlaps the previous one, so that it finds rows that were
 * committed shortly after their timestamp. Once a second the overlap is longer, and
 * occasional full scans find the remaining rows.
 */
public final class ScanOverlap {

	/** The timestamp from which a scan reads in order to cover the whole index. */
	public static final Instant START = Instant.MIN;

	/**
	 * How often a scan reaches back by {@code LONG_OVERLAP} instead of
	 * {@code SHORT_OVERLAP}, to find rows that were committed late.
	 */
	public static final Duration LONG_OVERLAP_INTERVAL = Duration.ofSeconds(1);

	/**
	 * How far a scan reaches back before the time of the previous scan, to find rows that
	 * were committed late.
	 */
	private static final Duration SHORT_OVERLAP = Duration.ofMillis(250);

	/**
	 * How far a scan reaches back once a second, to find rows that were committed much
	 * later than their timestamp.
	 */
	private static final Duration LONG_OVERLAP = Duration.ofSeconds(10);

	/**
	 * Once a caller has requested a full scan, that scan is due after the usual interval
	 * between full scans, divided by this number.
	 */
	private static final int REQUESTED_SCAN_INTERVAL_DIVISOR = 10;

	private final OldSnapshot snapshot;

	/**
	 * The timestamp from which the next scan reads, unless it has a reason to begin
	 * earlier.
	 */
	private Instant nextScanStart = START;

	/**
	 * Where the next scan that reaches back by {@code LONG_OVERLAP} begins.
	 */
	private Instant nextLongScanStart = START;

	/**
	 * When a scan last reached back by {@code LONG_OVERLAP}, by the {@link NodeClock}.
	 */
	private long lastLongScanAt = NodeClock.nanos();

	private long lastFullScanAt = NodeClock.nanos();

	private boolean fullScanRequested;

	public ScanOverlap(OldSnapshot snapshot) {
		this.snapshot = snapshot;
	}

	/**
	 * Run a scan. If it fails, the next scan begins at least as far back.
	 * @param scan is given the time from which to read
	 */
	public <T> T scan(Function<Instant, T> scan) {
		return scan(Duration.ZERO, scan);
	}

	/**
	 * Run a scan of an index that is costly to read from its start.
	 * @param minFullScanInterval the minimum time between two scans from the start
	 * @param scan is given the time from which to read
	 */
	public <T> T scan(Duration minFullScanInterval, Function<Instant, T> scan) {
		Instant since = begin(minFullScanInterval);
		try {
			return scan.apply(since);
		}
		catch (RuntimeException ex) {
			rewindNextScanTo(since);
			throw ex;
		}
	}

	/**
	 * Begin a scan.
	 * @param minFullScanInterval the minimum time between two scans from the start of the
	 * index, unless one is requested. It applies even while no long transaction holds
	 * back vacuum.
	 * @return the time from which it must read
	 */
	public synchronized Instant begin(Duration minFullScanInterval) {
		long nanos = NodeClock.nanos();
		Instant now = this.snapshot.estimatedDatabaseTime();
		long interval = (this.fullScanRequested) ? requestedFullScanIntervalNanos()
				: Math.max(minFullScanInterval.toNanos(), this.snapshot.fullScanInterval().toNanos());
		if (nanos - this.lastFullScanAt >= interval) {
			rewindNextScanTo(START);
			this.lastFullScanAt = nanos;
			this.fullScanRequested = false;
		}
		if (this.nextScanStart.equals(START) || nanos - this.lastLongScanAt >= LONG_OVERLAP_INTERVAL.toNanos()) {
			rewindNextScanTo(this.nextLongScanStart);
			this.nextLongScanStart = now.minus(LONG_OVERLAP);
			this.lastLongScanAt = nanos;
		}
		// Never begin later than shortly before now, in case the database's clock was set
		// back.
		rewindNextScanTo(now.minus(SHORT_OVERLAP));
		Instant since = this.nextScanStart;
		this.nextScanStart = now.minus(SHORT_OVERLAP);
		return since;
	}

	/**
	 * Make the next scan begin at the given time or earlier, so that it finds a row that
	 * is known to have this timestamp.
	 */
	public synchronized void rewindNextScanTo(Instant time) {
		if (time.isBefore(this.nextScanStart)) {
			this.nextScanStart = time;
		}
	}

	/**
	 * Make sure that a scan finds a row that has just been committed. The next scan
	 * reaches back far enough if the row is recent; otherwise an early full scan is
	 * requested.
	 * @param age the maximum age of the row's timestamp
	 */
	public synchronized void coverRowsOfAge(Duration age) {
		if (age.compareTo(LONG_OVERLAP) > 0) {
			requestFullScan();
		}
		else {
			rewindNextScanTo(this.snapshot.estimatedDatabaseTime().minus(age).minus(SHORT_OVERLAP));
		}
	}

	public synchronized void requestFullScan() {
		this.fullScanRequested = true;
	}

	/**
	 * Shorten a wait, so that it ends when a requested full scan is due.
	 */
	public synchronized Duration capWaitAtFullScan(Duration wait) {
		Duration untilFullScan = Duration
			.ofNanos(Math.max(0, this.lastFullScanAt + requestedFullScanIntervalNanos() - NodeClock.nanos()));
		return (this.fullScanRequested && this.snapshot.exists() && untilFullScan.compareTo(wait) < 0) ? untilFullScan
				: wait;
	}

	private long requestedFullScanIntervalNanos() {
		return this.snapshot.fullScanInterval().toNanos() / REQUESTED_SCAN_INTERVAL_DIVISOR;
	}

	/**
	 * Format a time as an SQL parameter. Times before 1970 become {@code -infinity}: no
	 * job is due that early, and PostgreSQL cannot parse all of them as Java prints them.
	 */
	public static String toSqlTimestamp(Instant since) {
		return (since.isBefore(Instant.EPOCH)) ? "-infinity" : since.toString();
	}

}
