package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.link.BlockedDependents;
import dev.workhorse.internal.recurring.RecoveredOccurrences;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;

/**
 * Completes a retry or a redrive: blocks the recovered jobs that must wait for their
 * prerequisites or their schedule, and wakes the workers.
 */
final class RecoveredJobs {

	/**
	 * Finds the dependent jobs that must wait for their prerequisites again after a retry
	 * or redrive.
	 */
	private static final SqlStatement FIND_WAITERS_TO_HOLD = SqlStatement.load(RecoveredJobs.class,
			"find-waiters-to-hold.sql");

	private final CallerTransaction transaction;

	private final WakeUps wakeUps;

	RecoveredJobs(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.wakeUps = wakeUps;
	}

	/**
	 * After a retry or redrive, block the affected jobs that still have to wait for
	 * prerequisites or for their schedule, and block their dependents again. Wake the
	 * workers after the commit.
	 * @param queues the queues of the jobs
	 */
	void finishRecovery(Session session, List<UUID> jobIds, Collection<String> queues) {
		SchemaJdbc jdbc = session.jdbc();
		Set<String> toWake = new HashSet<>(queues);
		new BlockedDependents(jdbc).blockAgain(jdbc.query(FIND_WAITERS_TO_HOLD, JobIds.of(jobIds), JobIds::read));
		// Block the recovered runs of recurring jobs, so that they do not overlap with
		// other runs. Unblock those that are next right away, but only in a transaction
		// that Workhorse began itself. Unblocking takes a lock that stops all schedules
		// from firing, and a caller's transaction may be long.
		if (RecoveredOccurrences.blockToPreventOverlap(jdbc, jobIds) && session.usesOwnTransaction()) {
			toWake.addAll(RecoveredOccurrences.unblockNextRunsInTransaction(jdbc));
		}
		this.transaction.afterCommit(() -> {
			toWake.forEach((queue) -> this.wakeUps.announceDueJob(queue, 0));
			this.wakeUps.wakePromoterAfter(Duration.ZERO);
		});
	}

}
