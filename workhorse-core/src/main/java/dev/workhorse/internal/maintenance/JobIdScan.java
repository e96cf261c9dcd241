package dev.workhorse.internal.maintenance;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Runs a statement on the next batch of rows in the order of their job ids, and begins
 * again after the last. The statement returns the id at which it has stopped, or no row
 * at the end.
 */
final class JobIdScan implements ResumableScan {

	private static final SqlStatement REMOVE_ORPHANED_SIGNALS = SqlStatement.load(JobIdScan.class,
			"remove-orphaned-signals.sql");

	private static final SqlStatement REMOVE_ORPHANED_ORIGINS = SqlStatement.load(JobIdScan.class,
			"remove-orphaned-origins.sql");

	private static final SqlStatement NOTICE_MISSED_ENDS = SqlStatement.load(JobIdScan.class, "notice-missed-ends.sql");

	private static final int BATCH_SIZE = 1_000;

	private static final UUID START = new UUID(0, 0);

	private final String name;

	private final SqlStatement statement;

	private volatile UUID cursor = START;

	private JobIdScan(String name, SqlStatement statement) {
		this.name = name;
		this.statement = statement;
	}

	/**
	 * Removes the signals whose job no longer exists. They remain if an earlier release
	 * removed the job, or if they were not committed by then.
	 */
	static JobIdScan ofOrphanedSignals() {
		return new JobIdScan("orphaned signals", REMOVE_ORPHANED_SIGNALS);
	}

	/**
	 * Removes such rows of {@code job_origin}, which links removed jobs to related jobs
	 * and events, once those no longer exist either.
	 */
	static JobIdScan ofOrphanedOrigins() {
		return new JobIdScan("orphaned origins", REMOVE_ORPHANED_ORIGINS);
	}

	/**
	 * Finds prerequisites whose end went unnoticed because database triggers were
	 * disabled, and schedules a check of their dependents.
	 */
	static JobIdScan ofMissedPrerequisiteEnds() {
		return new JobIdScan("missed ends", NOTICE_MISSED_ENDS);
	}

	void runNextBatch(SchemaJdbc jdbc) {
		List<UUID> next = jdbc.query(this.statement,
				new MapSqlParameterSource("after", this.cursor).addValue("max_rows", BATCH_SIZE),
				(row, index) -> row.getObject("job_id", UUID.class));
		this.cursor = (next.isEmpty()) ? START : next.get(0);
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public boolean isUnderWay() {
		return !this.cursor.equals(START);
	}

	@Override
	public String position() {
		return this.cursor.toString();
	}

	@Override
	public void resumeAt(String position) {
		this.cursor = UUID.fromString(position);
	}

}
