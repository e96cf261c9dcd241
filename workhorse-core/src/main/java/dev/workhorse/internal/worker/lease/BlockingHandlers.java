package dev.workhorse.internal.worker.lease;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.recording.AttemptTransactions;
import dev.workhorse.internal.worker.recording.OwnedAttempts;
import dev.workhorse.internal.worker.recording.PostgresAttempts;

/**
 * Rolls back this node's handlers whose locks keep their own attempts from ending. Only
 * the node knows all connections of a handler, and the other jobs of its batch. It ends
 * their attempts first, so that none fails because of a broken connection.
 */
final class BlockingHandlers {

	private final OwnedAttempts ownedAttempts;

	private final PostgresAttempts attempts;

	private Set<Lease> unrecordedAtLastBeat = Set.of();

	BlockingHandlers(OwnedAttempts ownedAttempts, PostgresAttempts attempts) {
		this.ownedAttempts = ownedAttempts;
		this.attempts = attempts;
	}

	/**
	 * Roll back the handlers that an abort or an interrupt is waiting for. An interrupt
	 * spares a handler that has locked no job, because that one may still commit.
	 */
	void rollBackIfAsked() {
		List<Attempt> inTransaction = this.ownedAttempts.all()
			.stream()
			.filter((attempt) -> attempt.thread().isRunningHandler()
					&& (attempt.definition().transactional() || attempt.thread().mayHaveLockedJobs()))
			.toList();
		List<Attempt> locking = inTransaction.stream().filter((each) -> each.thread().mayHaveLockedJobs()).toList();
		AttemptTransactions transactions = this.attempts.transactions();
		Set<Lease> aborted = transactions.findAskedToUnlock(inTransaction.stream().map(Attempt::lease).toList());
		List<UUID> interrupted = transactions.findAwaitedByInterrupt(locking.stream().map(Attempt::jobId).toList());
		inTransaction.stream()
			.filter((attempt) -> aborted.contains(attempt.lease()) || interrupted.contains(attempt.jobId()))
			.forEach(this::rollBack);
	}

	private void rollBack(Attempt attempt) {
		this.ownedAttempts.abortHandlerCall(attempt);
		// A commit that has begun meanwhile gives up by itself (see RunLocks).
		if (attempt.stage().wasTimedOutOrAbandoned()) {
			attempt.thread().rollBackLockingTransactions();
		}
	}

	/**
	 * Roll back the handlers whose attempts have ended, as by a timeout, if a lock on
	 * their jobs has kept that from being recorded since the last heartbeat.
	 * @param locked the attempts whose leases could not be renewed because of a lock
	 */
	void rollBackIfUnrecorded(List<Attempt> locked) {
		List<Attempt> unrecorded = locked.stream().filter((each) -> each.stage().wasTimedOutOrAbandoned()).toList();
		for (Attempt attempt : unrecorded) {
			if (this.unrecordedAtLastBeat.contains(attempt.lease())) {
				attempt.thread().rollBackLockingTransactions();
			}
		}
		this.unrecordedAtLastBeat = unrecorded.stream().map(Attempt::lease).collect(Collectors.toSet());
	}

}
