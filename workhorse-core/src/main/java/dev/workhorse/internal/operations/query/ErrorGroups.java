package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.internal.view.JobActivity;
import dev.workhorse.operations.Excerpt;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Groups failing jobs by type, error and root cause.
 */
public final class ErrorGroups {

	private static final SqlStatement GROUP_RETRYING_JOBS = SqlStatement.load(ErrorGroups.class,
			"group-retrying-jobs.sql");

	private ErrorGroups() {
	}

	/**
	 * Group the jobs whose last attempt failed or was postponed.
	 * @param withHeld whether to include held jobs, which have an issue of their own
	 */
	public static Excerpt<ErrorGroup> groupRetryingJobs(CallerTransaction transaction, boolean withHeld) {
		List<Row> rows = transaction.queryMany(GROUP_RETRYING_JOBS,
				new MapSqlParameterSource("max_scanned", ListedRow.MAX_SCANNED_ROWS).addValue("with_held", withHeld),
				(row, index) -> new Row(readGroup(row, SqlValues.instantOrNull(row, "next_attempt_at"),
						failuresPerMinute(row), 0, row.getLong("postponements")), row.getBoolean("capped")));
		return new Excerpt<>(rows.stream().map(Row::group).toList(), rows.stream().anyMatch(Row::capped));
	}

	static ErrorGroup readDeadLetterGroup(ResultSet row, int index) throws SQLException {
		return readGroup(row, null, List.of(), row.getLong("held_by_failure_handler"), 0);
	}

	/**
	 * Read the error of jobs that keep failing, and are each replaced (superseded) by a
	 * newer job.
	 */
	static ErrorGroup readSupersededGroup(ResultSet row) throws SQLException {
		return readGroup(row, null, List.of(), 0, 0);
	}

	private static ErrorGroup readGroup(ResultSet row, @Nullable Instant nextAttemptAt, List<Long> failuresPerMinute,
			long heldByFailureHandler, long postponements) throws SQLException {
		return new Group(row.getString("type"), row.getString("error_name"), row.getString("error_type"),
				row.getString("cause"), row.getString("error_message"), row.getLong("jobs"),
				row.getInt("highest_attempt"), SqlValues.instant(row, "first_at"), SqlValues.instant(row, "latest_at"),
				row.getObject("latest_id", UUID.class), nextAttemptAt, failuresPerMinute, heldByFailureHandler,
				postponements);
	}

	private static List<Long> failuresPerMinute(ResultSet row) throws SQLException {
		Integer[] minutesAgo = (Integer[]) row.getArray("minutes_ago").getArray();
		Long[] failures = (Long[]) row.getArray("failures").getArray();
		long[] failuresPerMinute = new long[JobActivity.MINUTES];
		for (int i = 0; i < minutesAgo.length; i++) {
			if (minutesAgo[i] < failuresPerMinute.length) {
				failuresPerMinute[failuresPerMinute.length - 1 - minutesAgo[i]] = failures[i];
			}
		}
		return LongStream.of(failuresPerMinute).boxed().toList();
	}

	/**
	 * A group of retrying jobs with the same error, and whether the query stopped at a
	 * limit.
	 */
	private record Row(ErrorGroup group, boolean capped) {
	}

	private record Group(String type, @Nullable String errorName, @Nullable String errorType, @Nullable String cause,
			@Nullable String errorMessage, long jobs, int highestAttempt, Instant firstAt, Instant latestAt,
			UUID latestJob, @Nullable Instant nextAttemptAt, List<Long> failedAttempts, long heldByFailureHandler,
			long highestPostponements) implements ErrorGroup {
	}

}
