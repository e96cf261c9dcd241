package dev.workhorse.internal.operations.control;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.Audit;

/**
 * Changes when a job is due.
 */
public final class DueTimes {

	private static final SqlStatement RUN_JOB_NOW = SqlStatement.load(DueTimes.class, "run-job-now.sql");

	private static final SqlStatement RESCHEDULE_JOB = SqlStatement.load(DueTimes.class, "reschedule-job.sql");

	private DueTimes() {
	}

	// Returns the queue of the job if it was moved.
	public static List<String> runNow(SchemaJdbc jdbc, UUID jobId, Audit audit) {
		return jdbc.query(RUN_JOB_NOW, AuditValues.of(audit).addValue("id", jobId),
				(row, index) -> row.getString("queue"));
	}

	public static boolean reschedule(SchemaJdbc jdbc, UUID jobId, Instant runAt, long rank, Audit audit) {
		return jdbc.update(RESCHEDULE_JOB,
				AuditValues.of(audit)
					.addValue("id", jobId)
					.addValue("run_at", SqlValues.utc(runAt))
					.addValue("offset_us", rank)) > 0;
	}

}
