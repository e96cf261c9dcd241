package dev.workhorse.internal.operations.attention;

import java.time.Instant;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Says which kinds of issue are worth a query.
 *
 * @param now the time of the database
 * @param lastFailedAt when the latest open dead letter failed
 * @param retrying whether a live job has used an attempt, or may have been postponed
 * @param ready whether a job is ready
 * @param pauses whether a queue may be paused
 * @param lingering whether a handler may linger
 * @param recurring whether there is a recurring job
 * @param oldSnapshot whether a snapshot is old enough to hold vacuum back
 * @param workflows whether jobs may wait for other jobs
 */
record Signs(Instant now, @Nullable Instant lastFailedAt, boolean retrying, boolean ready, boolean pauses,
		boolean lingering, boolean recurring, boolean oldSnapshot, boolean workflows) {

	private static final SqlStatement FIND_SIGNS = SqlStatement.load(Signs.class, "find-signs.sql");

	private static final SqlStatement FIND_SIGNS_WITHOUT_SESSIONS = SqlStatement.load(Signs.class,
			"find-signs-without-sessions.sql");

	static Signs find(CallerTransaction transaction, boolean sessionsVisible) {
		return transaction
			.query((sessionsVisible) ? FIND_SIGNS : FIND_SIGNS_WITHOUT_SESSIONS, new MapSqlParameterSource(),
					(row, index) -> new Signs(SqlValues.instant(row, "at"),
							SqlValues.instantOrNull(row, "last_failed_at"), row.getBoolean("retrying"),
							row.getBoolean("ready"), row.getBoolean("pauses"), row.getBoolean("lingering"),
							row.getBoolean("recurring"), row.getBoolean("old_snapshot"), row.getBoolean("workflows")))
			.get(0);
	}

}
