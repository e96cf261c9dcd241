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
 * Locks dead letters and their relatives, all or none. It never waits for one job while
 * it holds another, so it needs no order among them. The locks are taken by statements of
 * their own, so that later statements see what happened during a wait.
 */
final class RecoveryLock {

	private static final SqlStatement TRY_LOCK_FAMILIES = SqlStatement.load(RecoveryLock.class,
			"try-lock-families.sql");

	private static final SqlStatement WAIT_FOR_JOB = SqlStatement.load(RecoveryLock.class, "wait-for-job.sql");

	private final SchemaJdbc jdbc;

	private final Set<UUID> locked = new HashSet<>();

	private RecoveryLock(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Lock jobs and their ancestors until the session's transaction ends, and run a
	 * recovery. It starts over if a job that it {@link #add adds} is busy.
	 */
	static <T> T run(Session session, List<UUID> jobIds, Function<RecoveryLock, T> recovery) {
		session.begin();
		SchemaJdbc jdbc = session.jdbc();
		// Retention decides from a snapshot, so it would remove a job that is live again.
		jdbc.holdOff("maintenance");
		return session.allOrNothing(() -> {
			for (int round = 0; round < RetryRounds.MAX; round++) {
				try {
					RecoveryLock lock = new RecoveryLock(jdbc);
					lock.add(jobIds);
					return recovery.apply(lock);
				}
				catch (BusyException ex) {
					session.undo();
					jdbc.query(WAIT_FOR_JOB, new MapSqlParameterSource("id", ex.jobId), JobIds::read);
				}
			}
			throw new CannotAcquireLockException("Other transactions keep locking these dead letters; try again");
		});
	}

	/**
	 * Lock further jobs and their ancestors.
	 * @return whether any of them was new, so that it may have changed since it was read
	 */
	boolean add(List<UUID> jobIds) {
		List<UUID> missing = jobIds.stream().filter(this.locked::add).toList();
		if (missing.isEmpty()) {
			return false;
		}
		List<UUID> busy = this.jdbc.query(TRY_LOCK_FAMILIES, JobIds.of(missing), JobIds::read);
		if (!busy.isEmpty()) {
			throw new BusyException(busy.get(0));
		}
		return true;
	}

	private static final class BusyException extends RuntimeException {

		private final UUID jobId;

		BusyException(UUID jobId) {
			super(null, null, false, false);
			this.jobId = jobId;
		}

	}

}
