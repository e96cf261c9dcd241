package dev.workhorse.internal.worker.call;

import dev.workhorse.internal.json.HeapShare;

/**
 * Limits the memory for the payloads and results of one batch. Their sizes are known only
 * after the claim, so the budget remembers how many jobs fitted last time.
 */
public final class BatchBudget {

	private final int maxPayloadBytes;

	private final int maxResultBytes;

	private volatile int maxJobsByPayloadSize = Integer.MAX_VALUE;

	private volatile int maxJobsByResultSize = Integer.MAX_VALUE;

	/**
	 * Create the memory budget for the batches of one job type in one queue.
	 * @param slots how many batches may run at once
	 */
	public BatchBudget(int slots) {
		this.maxResultBytes = HeapShare.MAX_API_CALL_BYTES / slots;
		this.maxPayloadBytes = Math.min(HeapShare.MAX_STATEMENT_BYTES, this.maxResultBytes);
	}

	public int maxPayloadBytes() {
		return this.maxPayloadBytes;
	}

	/**
	 * How many jobs a batch may have, so that their payloads and results are expected to
	 * fit into its memory budget.
	 */
	public int maxJobsPerBatch() {
		return Math.min(this.maxJobsByPayloadSize, this.maxJobsByResultSize);
	}

	int maxResultBytes() {
		return this.maxResultBytes;
	}

	/**
	 * Limit the size of later batches, after the results of a transactional batch have
	 * exceeded the memory budget.
	 * @param fitted how many results fitted into the budget
	 */
	void resultsOverflowed(int fitted) {
		this.maxJobsByResultSize = Math.min(this.maxJobsByResultSize, fitted);
	}

	/**
	 * Let batches grow again once their results have become smaller.
	 */
	void adaptToResultSize(int jobs, long bytes) {
		long fitting = (long) this.maxResultBytes * jobs / Math.max(1, bytes);
		this.maxJobsByResultSize = (int) Math.min(Integer.MAX_VALUE, Math.max(this.maxJobsByResultSize, fitting));
	}

	void adaptToPayloadSize(int jobs, long bytes) {
		this.maxJobsByPayloadSize = (int) Math.max(1, (long) this.maxPayloadBytes * jobs / Math.max(1, bytes));
	}

}
