package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Part of the message that tells a node about ready jobs: it says where in the queue to
 * look for them, and how soon. Only queues with concurrency or rate limits use
 * {@code age} and {@code predecessors}, because reading the whole of such a queue may be
 * too costly.
 *
 * @param age the longest time for which the jobs may have been due
 * @param predecessors the ids of jobs that have ended, so that the next jobs with the
 * same concurrency keys may start. Ids are sent instead of the keys, because every user
 * of the database can read a notification.
 * @param urgent whether a caller or another job may be waiting for the jobs, so that
 * nodes must not delay their claims
 */
public record ScanHint(Duration age, List<UUID> predecessors, boolean urgent) {

	/**
	 * The {@code age} that stands for "unknown": the jobs may have been due for any
	 * length of time.
	 */
	public static final Duration ANY_AGE = Duration.ofDays(1);

	/**
	 * Tells the receiver to look through the whole queue at once, because any of its jobs
	 * may be able to start.
	 */
	public static final ScanHint WHOLE_QUEUE = new ScanHint(ANY_AGE, List.of(), true);

	/**
	 * Tells the receiver to claim at once, without looking further back in the queue than
	 * usual. Use it for jobs that an ordinary claim finds anyway.
	 */
	public static final ScanHint DEFAULT_SCAN = new ScanHint(Duration.ZERO, List.of(), true);

	/**
	 * The max number of job ids in one hint, which keeps a notification below
	 * PostgreSQL's limit of 8,000 bytes.
	 */
	private static final int MAX_PREDECESSORS = 50;

	/**
	 * Return a non-urgent hint to look for new jobs that have been due for at most the
	 * given time.
	 */
	public static ScanHint ofNewJobs(Duration age) {
		return new ScanHint(age, List.of(), false);
	}

	public static ScanHint afterJobEnded(UUID predecessor) {
		return new ScanHint(Duration.ZERO, List.of(predecessor), true);
	}

	/**
	 * Merge two scan hints. If together they list too many ended jobs
	 * ({@code predecessors}), the result keeps the latest ones, and tells the receiver to
	 * look at ready jobs of any age instead.
	 */
	public ScanHint mergeWith(ScanHint later) {
		List<UUID> all = Stream.concat(this.predecessors.stream(), later.predecessors.stream()).toList();
		int excess = Math.max(0, all.size() - MAX_PREDECESSORS);
		return new ScanHint((excess > 0) ? ANY_AGE : Collections.max(List.of(this.age, later.age)),
				List.copyOf(all.subList(excess, all.size())), this.urgent || later.urgent);
	}

	/**
	 * Return a copy for jobs that have been due longer by the given time, up to
	 * {@link #ANY_AGE}.
	 */
	public ScanHint agedBy(Duration time) {
		return new ScanHint(Collections.min(List.of(this.age.plus(time), ANY_AGE)), this.predecessors, this.urgent);
	}

	public ScanHint asUrgent() {
		return new ScanHint(this.age, this.predecessors, true);
	}

}
