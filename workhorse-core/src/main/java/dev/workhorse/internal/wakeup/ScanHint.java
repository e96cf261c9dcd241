package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Tells a node where to look for the jobs that a wake-up is about, and how soon. Only a
 * claim that cannot afford to look everywhere needs the place.
 *
 * @param age how long they have been due at most
 * @param predecessors jobs that have held up their concurrency keys. They stand for those
 * keys, which a notification would show to every user of the database.
 * @param urgent whether something may be waiting for them, so that no node should
 */
public record ScanHint(Duration age, List<UUID> predecessors, boolean urgent) {

	/** The age of a job that may have been due for any time. */
	public static final Duration ANY_AGE = Duration.ofDays(1);

	/** Any job of the queue may be able to start. */
	public static final ScanHint ANYWHERE = new ScanHint(ANY_AGE, List.of(), true);

	/** Only jobs that a claim finds without a lead may be able to start. */
	public static final ScanHint DEFAULT_SCAN = new ScanHint(Duration.ZERO, List.of(), true);

	/** A notification has room for 8,000 bytes. */
	private static final int MAX_PREDECESSORS = 50;

	public static ScanHint ofNewJobs(Duration age) {
		return new ScanHint(age, List.of(), false);
	}

	public static ScanHint behind(UUID predecessor) {
		return new ScanHint(Duration.ZERO, List.of(predecessor), true);
	}

	/**
	 * Lead to the jobs of both. Of too many predecessors it names the latest.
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
