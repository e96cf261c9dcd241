package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Tells a node where to look for the jobs of a wake-up, and how soon. Only claims of
 * limited queues use the position, because they may be too costly to read the whole
 * queue.
 *
 * @param age the longest time for which the jobs may have been due
 * @param predecessors ended jobs that have blocked their concurrency keys. They are sent
 * instead of the keys, because every user of the database can read a notification.
 * @param urgent whether a caller or another job may be waiting for the jobs, so that
 * nodes must not delay their claims
 */
public record ScanHint(Duration age, List<UUID> predecessors, boolean urgent) {

	/** The age of a job that may have been due for any time. */
	public static final Duration ANY_AGE = Duration.ofDays(1);

	/** Any job of the queue may be able to start. */
	public static final ScanHint ANYWHERE = new ScanHint(ANY_AGE, List.of(), true);

	/** The jobs are where a claim looks anyway. */
	public static final ScanHint DEFAULT_SCAN = new ScanHint(Duration.ZERO, List.of(), true);

	/** Keeps a notification below the limit of 8,000 bytes. */
	private static final int MAX_PREDECESSORS = 50;

	public static ScanHint ofNewJobs(Duration age) {
		return new ScanHint(age, List.of(), false);
	}

	public static ScanHint behind(UUID predecessor) {
		return new ScanHint(Duration.ZERO, List.of(predecessor), true);
	}

	/**
	 * Merge two scan hints. If they have too many predecessors, the result keeps the
	 * latest, and asks for jobs of any age.
	 */
	public ScanHint and(ScanHint later) {
		List<UUID> all = Stream.concat(this.predecessors.stream(), later.predecessors.stream()).toList();
		int excess = Math.max(0, all.size() - MAX_PREDECESSORS);
		return new ScanHint((excess > 0) ? ANY_AGE : Collections.max(List.of(this.age, later.age)),
				List.copyOf(all.subList(excess, all.size())), this.urgent || later.urgent);
	}

	public ScanHint after(Duration time) {
		return new ScanHint(Collections.min(List.of(this.age.plus(time), ANY_AGE)), this.predecessors, this.urgent);
	}

	public ScanHint asUrgent() {
		return new ScanHint(this.age, this.predecessors, true);
	}

}
