package dev.workhorse.internal.operations.recovery;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.DeadLetterFilter;

/**
 * Dismisses dead letters.
 */
public final class Dismissals {

	private static final SqlStatement DISMISS_JOB = SqlStatement.load(Dismissals.class, "dismiss-job.sql");

	private final CallerTransaction transaction;

	public Dismissals(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public boolean dismiss(UUID jobId, Audit audit) {
		return this.transaction.write("dismiss a dead letter", (session) -> {
			RecoveryLock.acquire(session, jobId);
			return dismissLocked(session.jdbc(), jobId, audit);
		});
	}

	/**
	 * Lock and dismiss those of the given jobs that are dead letters.
	 * @return how many were dismissed now
	 */
	public int dismissSlice(Session session, List<UUID> jobIds, Audit audit) {
		int dismissed = 0;
		for (UUID jobId : jobIds) {
			RecoveryLock.acquire(session, jobId);
			dismissed += dismissLocked(session.jdbc(), jobId, audit) ? 1 : 0;
		}
		return dismissed;
	}

	public static boolean dismissLocked(SchemaJdbc jdbc, UUID jobId, Audit audit) {
		return jdbc.update(DISMISS_JOB, AuditValues.of(audit).addValue("id", jobId)) > 0;
	}

	public long dismissAll(DeadLetterFilter filter, Audit audit, boolean dryRun) {
		return new OpenLetters(this.transaction).forEach(filter,
				(letter) -> (dryRun || dismiss(letter.id(), audit)) ? 1 : 0);
	}

}
