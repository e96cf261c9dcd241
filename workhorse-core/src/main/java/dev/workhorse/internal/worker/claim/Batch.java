package dev.workhorse.internal.worker.claim;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.call.BatchBudget;

/**
 * Claimed jobs that will share one call of their handler.
 */
public final class Batch {

	private final HandlerDefinition handler;

	private final BatchBudget budget;

	private final Map<UUID, Attempt> attempts = new LinkedHashMap<>();

	private int sizeLimit;

	public Batch(Attempt first, BatchBudget budget) {
		this.handler = first.definition();
		this.budget = budget;
		this.attempts.put(first.jobId(), first);
		this.sizeLimit = Math.min(budget.maxJobsPerBatch(), maxBatchSizeFor(first));
	}

	private static int maxBatchSizeFor(Attempt attempt) {
		return maxBatchSizeFor(attempt.definition(), attempt.attempt(), attempt.maxAttempts(), attempt.job().crashes());
	}

	/**
	 * The size of the largest batch that an attempt may join. The size is halved with
	 * each retry of the job. A job that makes every handler call fail is thus soon
	 * isolated, and does not use up the attempts of other jobs.
	 */
	static int maxBatchSizeFor(HandlerDefinition handler, int attempt, int maxAttempts, int crashes) {
		if (crashes > 0 || (attempt > 1 && attempt >= maxAttempts)) {
			return 1;
		}
		int halvings = Math.min(attempt - 1, Integer.SIZE - 1);
		return Math.max(1, Objects.requireNonNull(handler.batching()).size() >> halvings);
	}

	/**
	 * Add an attempt if it fits.
	 */
	public boolean tryAdd(Attempt attempt) {
		int newLimit = Math.min(this.sizeLimit, maxBatchSizeFor(attempt));
		if (!attempt.type().equals(this.handler.type()) || this.attempts.size() >= newLimit) {
			return false;
		}
		this.sizeLimit = newLimit;
		this.attempts.put(attempt.jobId(), attempt);
		return true;
	}

	/**
	 * Remove an earlier attempt at the same job, which lost its lease while the batch was
	 * being filled.
	 */
	void releaseEarlierAttempt(Attempt newer) {
		Attempt earlier = this.attempts.remove(newer.jobId());
		if (earlier != null) {
			earlier.release();
		}
	}

	int freeCapacity() {
		return this.sizeLimit - this.attempts.size();
	}

	HandlerDefinition handler() {
		return this.handler;
	}

	/**
	 * Return the memory limit for the payloads and results of this batch.
	 */
	public BatchBudget budget() {
		return this.budget;
	}

	public List<Attempt> attempts() {
		return List.copyOf(this.attempts.values());
	}

	boolean isEmpty() {
		return this.attempts.isEmpty();
	}

}
