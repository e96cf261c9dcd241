package dev.workhorse.internal.operations.attention;

import java.time.Instant;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Cheap checks, made in one statement, that say which kinds of issue are possible. The
 * other kinds need no query.
 *
 * @param now the time of the database
 * @param failed whether a dead letter may need attention
 * @param retrying whether a live job has used an attempt, or may have been postponed
 * @param held whether a job may be held
 * @param ready whether a job is ready
 * @param overdue whether due work may have stalled
 * @param runningSince when the oldest running job started
 * @param chains whether failing jobs may have been replaced by newer jobs
 * @param crashed whether a job may have been in two node crashes
 * @param irregularSchedules whether a recurring job may be unsuccessful, paused or no
 * longer declared
 * @param pauses whether a queue may be paused
 * @param partPauses whether a type or a concurrency key is paused
 * @param lingering whether there may be a handler that still runs after its attempt has
 * ended
 * @param recurring whether there is a recurring job
 * @param oldSnapshot whether a snapshot is old enough to hold vacuum back
 * @param workflows whether jobs may wait for other jobs
 */
record PreChecks(Instant now, boolean failed, boolean retrying, boolean held, boolean ready, boolean overdue,
		@Nullable Instant runningSince, boolean chains, boolean crashed, boolean irregularSchedules, boolean pauses,
		boolean partPauses, boolean lingering, boolean recurring, boolean oldSnapshot, boolean workflows) {

	/**
	 * Checks cheaply which kinds of problem are possible at all.
	 */
	private static final SqlStatement FIND_PRE_CHECKS = SqlStatement.load(PreChecks.class, "find-pre-checks.sql");

	/**
	 * Checks which kinds of problem are possible, for a database role that may not see
	 * other PostgreSQL sessions.
	 */
	private static final SqlStatement FIND_PRE_CHECKS_WITHOUT_SESSIONS = SqlStatement.load(PreChecks.class,
			"find-pre-checks-without-sessions.sql");

	static PreChecks find(CallerTransaction transaction, boolean sessionsVisible) {
		return transaction
			.query((sessionsVisible) ? FIND_PRE_CHECKS : FIND_PRE_CHECKS_WITHOUT_SESSIONS,
					new MapSqlParameterSource("stalled_ms", StoppedWork.STALLED_AFTER.toMillis())
						.addValue("max_scanned", StoppedWork.MAX_SCANNED_JOBS),
					(row, index) -> new PreChecks(SqlValues.instant(row, "at"), row.getBoolean("failed"),
							row.getBoolean("retrying"), row.getBoolean("held"), row.getBoolean("ready"),
							row.getBoolean("overdue"), SqlValues.instantOrNull(row, "running_since"),
							row.getBoolean("chains"), row.getBoolean("crashed"), row.getBoolean("irregular_schedules"),
							row.getBoolean("pauses"), row.getBoolean("part_pauses"), row.getBoolean("lingering"),
							row.getBoolean("recurring"), row.getBoolean("old_snapshot"), row.getBoolean("workflows")))
			.get(0);
	}

}
