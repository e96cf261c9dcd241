package dev.workhorse.internal.operations.recovery;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.key.RetryRounds;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Locks dead letters and their related jobs, such as ancestors, for a retry, redrive or
 * dismissal: either all of them or none. It never waits for one job while it has another
 * locked, so it needs no lock order. The locks are taken in separate statements, so that
 * later statements see changes that were committed during a wait.
 */
final class RecoveryLock {

	/** Locks jobs and their ancestors, without waiting. */
	private static final SqlStatement TRY_LOCK_FAMILIES = SqlStatement.load(RecoveryLock.class,
			"try-lock-families.sql");

	private static final SqlStatement WAIT_FOR_JOB = SqlStatement.load(RecoveryLock.class, "wait-for-job.sql");

	private final SchemaJdbc jdbc;

	private final Set<UUID> lockedJobIds = new HashSet<>();

	private RecoveryLock(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Lock jobs and their ancestors until the session's transaction ends, and run a
	 * recovery. If the recovery {@link #lockMoreJobs adds} a job that another transaction
	 * has locked, roll back, wait for that job, and run the recovery again.
	 */
	static <T> T runWithJobsLocked(Session session, List<UUID> jobIds, Function<RecoveryLock, T> recovery) {
		session.begin();
		SchemaJdbc jdbc = session.jdbc();
		// Block the clean-up of finished jobs. It reads from a snapshot, and so could
		// delete a dead letter that has just been retried.
		jdbc.takeSharedLock("maintenance");
		return session.allOrNothing(() -> {
			for (int round = 0; round < RetryRounds.MAX_ROUNDS_PER_CALL; round++) {
				try {
					RecoveryLock lock = new RecoveryLock(jdbc);
					lock.lockMoreJobs(jobIds);
					return recovery.apply(lock);
				}
				catch (BusyException ex) {
					session.rollBackToSavepoint();
					jdbc.query(WAIT_FOR_JOB, new MapSqlParameterSource("id", ex.jobId), JobIds::read);
				}
			}
			throw new CannotAcquireLockException("Other transactions keep locking these dead letters; try again");
		});
	}

	/**
	 * Lock further jobs and their ancestors.
	 * @return whether any job was newly locked, and so may have changed since it was read
	 */
	boolean lockMoreJobs(List<UUID> jobIds) {
		List<UUID> missing = jobIds.stream().filter(this.lockedJobIds::add).toList();
		if (missing.isEmpty()) {
			return false;
		}
		List<UUID> busy = this.jdbc.query(TRY_LOCK_FAMILIES, JobIds.of(missing), JobIds::read);
		if (!busy.isEmpty()) {
			throw new BusyException(busy.get(0));
		}
		return true;
	}

	/**
	 * Thrown when another transaction has locked one of the jobs.
	 */
	private static final class BusyException extends RuntimeException {

		private final UUID jobId;

		BusyException(UUID jobId) {
			super(null, null, false, false);
			this.jobId = jobId;
		}

	}

}
