package dev.workhorse.internal.worker.attempt;

import dev.workhorse.internal.json.HeapShare;

/**
 * Bounds the payloads in one batch. Sizes are known only after the claim, so it remembers
 * how many jobs fitted last time.
 */
public final class BatchBudget {

	private final int bytes;

	private volatile int jobs = Integer.MAX_VALUE;

	/**
	 * Create the budget of a job type in a queue.
	 * @param slots how many batches may run at once
	 */
	public BatchBudget(int slots) {
		this.bytes = Math.min(HeapShare.STATEMENT, HeapShare.CALL / slots);
	}

	public int bytes() {
		return this.bytes;
	}

	/**
	 * How many jobs are expected to fit.
	 */
	public int jobs() {
		return this.jobs;
	}

	void used(int jobs, long bytes) {
		this.jobs = (int) Math.max(1, (long) this.bytes * jobs / Math.max(1, bytes));
	}

}
