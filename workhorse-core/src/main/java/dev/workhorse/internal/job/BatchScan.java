package dev.workhorse.internal.job;

/**
 * How far Workhorse looks into a queue for the jobs of a batch.
 */
public final class BatchScan {

	/** Behind a backlog of this many ready jobs, no job lingers for a batch. */
	public static final int MAX_CANDIDATES = 5_000;

	private BatchScan() {
	}

}
