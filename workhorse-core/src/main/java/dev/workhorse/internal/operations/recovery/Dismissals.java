package dev.workhorse.internal.operations.recovery;

import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.Audit;

/**
 * Marks dead letters as dismissed by an operator, and records who did so and why.
 */
public final class Dismissals {

	private static final SqlStatement DISMISS_JOBS = SqlStatement.load(Dismissals.class, "dismiss-jobs.sql")
		.plannedAnew();

	private final CallerTransaction transaction;

	public Dismissals(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public boolean dismiss(UUID jobId, Audit audit) {
		return this.transaction.writeMany("dismiss a dead letter",
				(session) -> dismissSlice(session, List.of(jobId), audit)) > 0;
	}

	/**
	 * Lock the given jobs, and dismiss those that are dead letters.
	 * @return how many were dismissed now
	 */
	public int dismissSlice(Session session, List<UUID> jobIds, Audit audit) {
		return RecoveryLock.runWithJobsLocked(session, jobIds, (lock) -> dismissLocked(session.jdbc(), jobIds, audit));
	}

	/**
	 * Lock a job and some of its relatives against retries, redrives, dismissals and
	 * erasures until the session's transaction ends.
	 * @param relatives finds the relatives, once the job is locked
	 * @return the relatives
	 */
	public List<UUID> lock(Session session, UUID jobId, Supplier<List<UUID>> relatives) {
		return RecoveryLock.runWithJobsLocked(session, List.of(jobId), (lock) -> {
			List<UUID> found = relatives.get();
			lock.lockMoreJobs(found);
			return found;
		});
	}

	private static int dismissLocked(SchemaJdbc jdbc, List<UUID> jobIds, Audit audit) {
		return jdbc.update(DISMISS_JOBS, AuditValues.of(audit).addValue("ids", SqlArrays.uuid(jobIds)));
	}

}
