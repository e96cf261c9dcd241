package dev.workhorse.internal.worker.dispatch;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.BatchBudget;

/**
 * Claimed jobs that will share one call of their handler.
 */
final class Batch {

	private final HandlerDefinition handler;

	private final BatchBudget budget;

	private final List<Attempt> attempts = new ArrayList<>();

	private int limit;

	Batch(Attempt first, BatchBudget budget) {
		this.handler = first.definition();
		this.budget = budget;
		this.attempts.add(first);
		this.limit = Math.min(budget.jobs(), maxSize(first));
	}

	private static int maxSize(Attempt attempt) {
		return maxSize(attempt.definition(), attempt.attempt(), attempt.maxAttempts(), attempt.job().crashes());
	}

	/**
	 * The largest batch that an attempt may join. It shrinks with each retry, so that a
	 * job that fails every call does not use up the attempts of the others.
	 */
	static int maxSize(HandlerDefinition handler, int attempt, int maxAttempts, int crashes) {
		if (crashes > 0 || (attempt > 1 && attempt >= maxAttempts)) {
			return 1;
		}
		int halvings = Math.min(attempt - 1, Integer.SIZE - 1);
		return Math.max(1, Objects.requireNonNull(handler.batching()).size() >> halvings);
	}

	/**
	 * Add an attempt if it fits.
	 */
	boolean offer(Attempt attempt) {
		int newLimit = Math.min(this.limit, maxSize(attempt));
		if (!attempt.type().equals(this.handler.type()) || this.attempts.size() >= newLimit) {
			return false;
		}
		this.limit = newLimit;
		this.attempts.add(attempt);
		return true;
	}

	int room() {
		return this.limit - this.attempts.size();
	}

	HandlerDefinition handler() {
		return this.handler;
	}

	BatchBudget budget() {
		return this.budget;
	}

	List<Attempt> attempts() {
		return this.attempts;
	}

}
