package dev.workhorse.internal.worker.attempt;

import java.util.List;

import dev.workhorse.internal.durable.Lease;

/**
 * Rolls back the transaction of a handler, because an item of its batch has failed, a
 * lease is lost, or another session waits for it. Attempts that are not at fault are
 * released.
 */
final class AttemptsRollback extends RuntimeException {

	private final List<Lease> lost;

	AttemptsRollback(List<Lease> lost) {
		this.lost = lost;
	}

	List<Lease> lost() {
		return this.lost;
	}

}
