package dev.workhorse.internal.operations.query;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.FailedAttempt;
import dev.workhorse.operations.JobStep;
import dev.workhorse.operations.TimelineEntry;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the timeline, steps and failed attempts of one job.
 */
final class JobHistory {

	private static final SqlStatement FIND_TIMELINE = SqlStatement.load(JobHistory.class, "find-timeline.sql");

	private static final SqlStatement LIST_STEPS = SqlStatement.load(JobHistory.class, "list-steps.sql");

	private static final SqlStatement LIST_FAILED_ATTEMPTS = SqlStatement.load(JobHistory.class,
			"list-failed-attempts.sql");

	private final CallerTransaction transaction;

	private final UUID jobId;

	JobHistory(CallerTransaction transaction, UUID jobId) {
		this.transaction = transaction;
		this.jobId = jobId;
	}

	Excerpt<TimelineEntry> latestTimelineEntries(int max, boolean withChildren) {
		return keepLastRows(max,
				this.transaction.query(FIND_TIMELINE, jobParameters(max + 1L).addValue("with_children", withChildren),
						(row, index) -> new TimelineEntry(SqlValues.instant(row, "at"), row.getString("kind"),
								row.getObject("attempt", Integer.class), row.getString("by"),
								row.getString("reason"))));
	}

	List<JobStep> firstSteps(int max) {
		return steps(jobParameters(max).addValue("with_children", true).addValue("latest", false));
	}

	Excerpt<JobStep> latestSteps(int max, boolean withChildren) {
		return keepLastRows(max,
				steps(jobParameters(max + 1L).addValue("with_children", withChildren).addValue("latest", true)));
	}

	private List<JobStep> steps(MapSqlParameterSource values) {
		return this.transaction.query(LIST_STEPS, values,
				(row, index) -> new JobStep(row.getString("name"), row.getString("kind"), row.getString("state"),
						SqlValues.instant(row, "at"), SqlValues.instantOrNull(row, "until"),
						row.getObject("child_id", UUID.class)));
	}

	Excerpt<FailedAttempt> latestFailures(int max) {
		return keepLastRows(max,
				this.transaction.query(LIST_FAILED_ATTEMPTS, jobParameters(max + 1L),
						(row, index) -> new Failure(row.getInt("attempt"), SqlValues.instant(row, "at"),
								row.getString("node"), row.getString("cause"), SqlValues.texts(row, "log"),
								row.getLong("dropped_lines"))));
	}

	private MapSqlParameterSource jobParameters(long rows) {
		return new MapSqlParameterSource("id", this.jobId).addValue("max_rows", rows);
	}

	// The statements read one row more than is shown, to tell whether there are more.
	private static <T> Excerpt<T> keepLastRows(int max, List<T> rows) {
		return new Excerpt<>(rows.subList(Math.max(0, rows.size() - max), rows.size()), rows.size() > max);
	}

	/**
	 * A failed attempt, with the node that ran it, its root cause and its stored log
	 * lines.
	 */
	private record Failure(int attempt, Instant at, @Nullable String node, @Nullable String cause, List<String> log,
			long droppedLines) implements FailedAttempt {
	}

}
