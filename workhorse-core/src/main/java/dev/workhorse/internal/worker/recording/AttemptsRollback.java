package dev.workhorse.internal.worker.recording;

import java.util.List;

import dev.workhorse.internal.durable.Lease;

/**
 * Rolls back the transaction of a handler, because an item of its batch has failed, a
 * lease is lost, or another session may be waiting for the transaction. The jobs that did
 * not cause the rollback are put back into their queue.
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
