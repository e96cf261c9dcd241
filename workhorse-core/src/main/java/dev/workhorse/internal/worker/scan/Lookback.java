package dev.workhorse.internal.worker.scan;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Decides how far back a repeated scan of a time-ordered index begins. A sweep begins at
 * the start, and without an old snapshot nearly every scan is one. Any other scan
 * overlaps the previous one, so it finds rows that were committed shortly after their
 * time. Once a second the overlap is long, and occasional sweeps find the rest.
 */
public final class Lookback {

	/** Where a sweep begins. */
	public static final Instant START = Instant.MIN;

	/** The time between two scans with a long overlap. */
	public static final Duration LONG_INTERVAL = Duration.ofSeconds(1);

	private static final Duration SHORT_OVERLAP = Duration.ofMillis(250);

	private static final Duration LONG_OVERLAP = Duration.ofSeconds(10);

	/** How much closer together sweeps may be when a job is known to need one. */
	private static final int REQUESTED_SWEEPS = 10;

	private final OldSnapshot snapshot;

	/** Where the next scan begins at the latest. */
	private Instant next = START;

	private Instant nextLong = START;

	private long longAt = NodeClock.nanos();

	private long sweptAt = NodeClock.nanos();

	private boolean sweepRequested;

	public Lookback(OldSnapshot snapshot) {
		this.snapshot = snapshot;
	}

	/**
	 * Run a scan. After one that fails, the next begins at least as early.
	 * @param scan is given the time from which to read
	 */
	public <T> T scan(Function<Instant, T> scan) {
		Instant since = begin(Duration.ZERO);
		try {
			return scan.apply(since);
		}
		catch (RuntimeException ex) {
			moveBack(since);
			throw ex;
		}
	}

	/**
	 * Begin a scan.
	 * @param minSweepInterval how long the caller can do without a sweep, even without an
	 * old snapshot
	 * @return the time from which it must read
	 */
	public synchronized Instant begin(Duration minSweepInterval) {
		long nanos = NodeClock.nanos();
		Instant now = this.snapshot.now();
		long interval = (this.sweepRequested) ? requestedInterval()
				: Math.max(minSweepInterval.toNanos(), this.snapshot.sweepInterval().toNanos());
		if (nanos - this.sweptAt >= interval) {
			moveBack(START);
			this.sweptAt = nanos;
			this.sweepRequested = false;
		}
		if (this.next.equals(START) || nanos - this.longAt >= LONG_INTERVAL.toNanos()) {
			moveBack(this.nextLong);
			this.nextLong = now.minus(LONG_OVERLAP);
			this.longAt = nanos;
		}
		// the clock may have been set back
		moveBack(now.minus(SHORT_OVERLAP));
		Instant since = this.next;
		this.next = now.minus(SHORT_OVERLAP);
		return since;
	}

	/**
	 * Let the next scan begin no later than a row that is known to be there.
	 */
	public synchronized void moveBack(Instant time) {
		if (time.isBefore(this.next)) {
			this.next = time;
		}
	}

	/**
	 * Let a scan find a row that has just been committed: the next scan if the row is
	 * young, and otherwise an early sweep.
	 * @param age how far back its time lies at most
	 */
	public synchronized void expect(Duration age) {
		if (age.compareTo(LONG_OVERLAP) > 0) {
			requestSweep();
		}
		else {
			moveBack(this.snapshot.now().minus(age).minus(SHORT_OVERLAP));
		}
	}

	public synchronized void requestSweep() {
		this.sweepRequested = true;
	}

	/**
	 * Shorten a wait, so that it ends when a requested sweep is due.
	 */
	public synchronized Duration limit(Duration wait) {
		Duration untilSweep = Duration.ofNanos(Math.max(0, this.sweptAt + requestedInterval() - NodeClock.nanos()));
		return (this.sweepRequested && this.snapshot.exists() && untilSweep.compareTo(wait) < 0) ? untilSweep : wait;
	}

	private long requestedInterval() {
		return this.snapshot.sweepInterval().toNanos() / REQUESTED_SWEEPS;
	}

	/**
	 * Write a time as a parameter. Requests allow no due time before 1970, and PostgreSQL
	 * cannot read Java's form of every earlier one, so these stand for the start.
	 */
	public static String text(Instant since) {
		return (since.isBefore(Instant.EPOCH)) ? "-infinity" : since.toString();
	}

}
