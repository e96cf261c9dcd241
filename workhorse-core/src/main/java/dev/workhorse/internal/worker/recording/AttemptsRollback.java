package dev.workhorse.internal.worker.recording;

import java.util.List;

import dev.workhorse.internal.durable.Lease;

/**
 * Thrown to roll back the transaction of a handler, because a job of its batch has
 * failed, a lease is lost, or another database session may be waiting for the
 * transaction's locks. The jobs that did not cause the rollback are put back into their
 * queue.
 */
public final class AttemptsRollback extends RuntimeException {

	private final List<Lease> lostLeases;

	public AttemptsRollback(List<Lease> lost) {
		this.lostLeases = lost;
	}

	public List<Lease> lostLeases() {
		return this.lostLeases;
	}

}
