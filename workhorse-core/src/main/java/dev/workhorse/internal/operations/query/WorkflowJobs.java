package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Settings;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobState;
import dev.workhorse.workflow.WorkflowJob;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the jobs of workflows, with their {@link BlockedReasons}.
 */
final class WorkflowJobs {

	private static final SqlStatement DESCRIBE_WORKFLOW_JOBS = SqlStatement.load(WorkflowJobs.class,
			"describe-workflow-jobs.sql");

	private static final int MAX_ERROR_MESSAGE_LENGTH = 500;

	private final CallerTransaction transaction;

	private final Function<Collection<UUID>, Map<UUID, List<JobHold>>> blockedReasons;

	WorkflowJobs(CallerTransaction transaction, Function<Collection<UUID>, Map<UUID, List<JobHold>>> blockedReasons) {
		this.transaction = transaction;
		this.blockedReasons = blockedReasons;
	}

	/**
	 * Describe the given jobs. Jobs that no longer exist are left out.
	 */
	Map<UUID, WorkflowJob> describe(Collection<UUID> jobIds) {
		Map<UUID, WorkflowJob> jobs = new HashMap<>();
		if (!jobIds.isEmpty()) {
			Map<UUID, List<JobHold>> blockedReasons = blockedReasons(jobIds);
			MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds))
				.addValue("max_message", MAX_ERROR_MESSAGE_LENGTH);
			query(DESCRIBE_WORKFLOW_JOBS, values, (row, index) -> read(row, blockedReasons))
				.forEach((job) -> jobs.put(job.id(), job));
		}
		return jobs;
	}

	/**
	 * Run a query with sequential and bitmap scans disabled, so that its row limits bound
	 * its work whatever the planner estimates.
	 */
	<T> List<T> query(SqlStatement statement, MapSqlParameterSource values, RowMapper<T> row) {
		return this.transaction.execute((session) -> session.with(Settings.WORKER_PLANNER_SETTINGS,
				() -> session.jdbc().query(statement, values, row)));
	}

	Map<UUID, List<JobHold>> blockedReasons(Collection<UUID> jobIds) {
		List<UUID> ids = List.copyOf(jobIds);
		Map<UUID, List<JobHold>> found = new HashMap<>();
		for (int from = 0; from < ids.size(); from += Bounds.MAX_PAGE) {
			found.putAll(this.blockedReasons.apply(ids.subList(from, Math.min(ids.size(), from + Bounds.MAX_PAGE))));
		}
		return found;
	}

	private static WorkflowJob read(ResultSet row, Map<UUID, List<JobHold>> blockedReasons) throws SQLException {
		UUID id = row.getObject("id", UUID.class);
		return new Described(id, row.getString("queue"), row.getString("type"), JobState.of(row.getString("state")),
				SqlValues.instant(row, "created_at"), blockedReasons.getOrDefault(id, List.of()),
				row.getString("error_type"), SqlValues.textWithEllipsisIfCut(row, "error_message"));
	}

	private record Described(UUID id, String queue, String type, JobState state, Instant createdAt, List<JobHold> holds,
			@Nullable String errorType, @Nullable String errorMessage) implements WorkflowJob {
	}

}
