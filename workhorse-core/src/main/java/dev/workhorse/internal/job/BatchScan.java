package dev.workhorse.internal.job;

/**
 * Limits how many ready jobs of a queue are scanned to collect a batch.
 */
public final class BatchScan {

	/**
	 * The max number of ready jobs that are scanned. If a queue has more, a batch starts
	 * without waiting to fill up.
	 */
	public static final int MAX_CANDIDATES = 5_000;

	private BatchScan() {
	}

}
