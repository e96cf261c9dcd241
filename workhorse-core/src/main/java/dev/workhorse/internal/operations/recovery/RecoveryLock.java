package dev.workhorse.internal.operations.recovery;

import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Locks a dead letter for a retry, a redrive or a dismissal. The locks are taken by
 * statements of their own, so that later statements see what happened during the wait.
 */
public final class RecoveryLock {

	private static final SqlStatement LOCK_LINEAGE = SqlStatement.load(RecoveryLock.class, "lock-lineage.sql");

	private RecoveryLock() {
	}

	/**
	 * Lock a job and its ancestors until the session's transaction ends.
	 */
	public static void acquire(Session session, UUID jobId) {
		session.begin();
		// Retention decides from a snapshot, so it would remove a job that is live again.
		session.jdbc().holdOff("maintenance");
		session.jdbc().query(LOCK_LINEAGE, new MapSqlParameterSource("id", jobId), (row, index) -> row.getObject("id"));
	}

}
