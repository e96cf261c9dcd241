package dev.workhorse.internal.worker.attempt;

import java.util.List;

import dev.workhorse.internal.durable.Lease;

/**
 * Rolls back the transaction of a batch, because an item has failed or lost its lease.
 */
final class BatchRollback extends RuntimeException {

	private final List<Lease> lost;

	BatchRollback(List<Lease> lost) {
		this.lost = lost;
	}

	List<Lease> lost() {
		return this.lost;
	}

}
