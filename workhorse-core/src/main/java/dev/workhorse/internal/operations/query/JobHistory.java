package dev.workhorse.internal.operations.query;

import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.ShownStep;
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

	private static final SqlStatement LIST_STEP_FAILURES = SqlStatement.load(JobHistory.class,
			"list-step-failures.sql");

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

	List<ShownStep> withFailures(List<JobStep> steps) {
		List<ShownStep> failures = steps.stream()
			.filter(JobHistory::isStoredFailure)
			.findFirst()
			.map((first) -> new ArrayList<>(storedFailuresSince(first.at(), steps.size())))
			.orElseGet(ArrayList::new);
		List<ShownStep> shown = new ArrayList<>();
		for (JobStep step : steps) {
			// A step can fail several times at one instant, so each failure is used once.
			Optional<ShownStep> failure = failures.stream().filter((each) -> each.step().equals(step)).findFirst();
			failure.ifPresent(failures::remove);
			shown.add(failure.orElseGet(() -> new ShownStep(step, null, null)));
		}
		return shown;
	}

	private static boolean isStoredFailure(JobStep step) {
		return step.jobId() == null && step.state().equals("failed");
	}

	private List<ShownStep> storedFailuresSince(Instant since, int max) {
		return this.transaction.query(LIST_STEP_FAILURES,
				jobParameters(max).addValue("since", SqlValues.utc(since), Types.TIMESTAMP_WITH_TIMEZONE),
				(row, index) -> new ShownStep(
						new JobStep(row.getString("failure_of"), "checkpoint", "failed",
								SqlValues.instant(row, "stored_at"), null, null),
						row.getString("type"), row.getString("message")));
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
