package dev.workhorse.internal.operations.attention;

import java.util.List;

import dev.workhorse.internal.operations.attention.Culprit.Measure;
import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.operations.shares.Shares;

/**
 * How a queue's ready jobs are spread over their concurrency keys.
 *
 * @param ready a sample of the ready jobs
 */
record KeysInBacklog(Shares ready) {

	/**
	 * A limit per key holds back everybody, instead of protecting them, once the backlog
	 * is this many times as large as that of any key.
	 */
	private static final int MANY_KEYS = 4;

	private static final int MIN_FACTOR_OF_A_FLOOD = 3;

	boolean haveMostJobs() {
		return 2 * this.ready.jobsWithKey() > this.ready.jobs();
	}

	/**
	 * Return the keys that have at least half as many jobs as the largest.
	 */
	List<Share> large() {
		List<Share> keys = this.ready.keys();
		return keys.stream().filter((key) -> 2 * key.jobs() >= keys.get(0).jobs()).toList();
	}

	/**
	 * Whether the large keys have most of the backlog together, and the others are far
	 * smaller on average.
	 */
	boolean severalFlood() {
		List<Share> large = large();
		long jobs = large.stream().mapToLong(Share::jobs).sum();
		long otherKeys = this.ready.keyCount() - large.size();
		return Measure.BACKLOG.isMost(jobs, this.ready.jobs())
				&& MIN_FACTOR_OF_A_FLOOD * (this.ready.jobsWithKey() - jobs) < large.get(0).jobs() * otherKeys;
	}

	boolean areMany() {
		return this.ready.keys().stream().allMatch((key) -> MANY_KEYS * key.jobs() <= this.ready.jobsWithKey());
	}

	/**
	 * Count the keys that have nine tenths of the jobs, because the others come and go.
	 */
	long countLasting() {
		long jobs = 0;
		for (int i = 0; i < this.ready.keys().size(); i++) {
			jobs += this.ready.keys().get(i).jobs();
			if (10 * jobs >= 9 * this.ready.jobsWithKey()) {
				return i + 1L;
			}
		}
		return this.ready.keyCount();
	}

}
