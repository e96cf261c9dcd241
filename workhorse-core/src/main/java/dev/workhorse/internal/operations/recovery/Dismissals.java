package dev.workhorse.internal.operations.recovery;

import java.util.UUID;

import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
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

	public static boolean dismissLocked(SchemaJdbc jdbc, UUID jobId, Audit audit) {
		return jdbc.update(DISMISS_JOB, AuditValues.of(audit).addValue("id", jobId)) > 0;
	}

	public long dismissAll(DeadLetterFilter filter, Audit audit, boolean dryRun) {
		return new OpenLetters(this.transaction).forEach(filter,
				(letter) -> (dryRun || dismiss(letter.id(), audit)) ? 1 : 0);
	}

}
