package dev.workhorse.internal.maintenance;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds prerequisites (jobs that other jobs depend on) whose end went unnoticed because
 * database triggers were disabled, and schedules a check of their dependents. Each call
 * scans the next batch of the prerequisites that dependents are currently waiting for.
 */
final class MissedPrerequisiteEndScan {

	/**
	 * Schedules a check of the jobs that wait for a job whose end no database trigger has
	 * reported.
	 */
	private static final SqlStatement NOTICE_MISSED_ENDS = SqlStatement.load(MissedPrerequisiteEndScan.class,
			"notice-missed-ends.sql");

	private static final int JOBS_PER_CALL = 1_000;

	private static final UUID INITIAL_CURSOR = new UUID(0, 0);

	private volatile UUID cursor = INITIAL_CURSOR;

	void checkNextBatch(SchemaJdbc jdbc) {
		List<UUID> next = jdbc.query(NOTICE_MISSED_ENDS,
				new MapSqlParameterSource("after", this.cursor).addValue("max_jobs", JOBS_PER_CALL),
				(row, index) -> row.getObject("job_id", UUID.class));
		this.cursor = (next.isEmpty()) ? INITIAL_CURSOR : next.get(0);
	}

}
