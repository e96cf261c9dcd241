package dev.workhorse.internal.operations.workload;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.workload.NodeReport.Workload;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.QueuePart;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads what the nodes of a job store are working on.
 */
public final class Workloads {

	private static final SqlStatement LIST_WORKLOADS = SqlStatement.load(Workloads.class, "list-workloads.sql");

	private static final SqlStatement PREVIEW_ABORT = SqlStatement.load(Workloads.class, "preview-abort.sql");

	private static final SqlStatement LIST_RUNNING_JOBS_OF_KEY = SqlStatement.load(Workloads.class,
			"list-running-jobs-of-key.sql");

	private final CallerTransaction transaction;

	public Workloads(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * Return the reports of the nodes that {@code Jobs.workers()} lists, by their ids.
	 */
	public Map<UUID, NodeReport> byNode() {
		return this.transaction
			.queryMany(LIST_WORKLOADS, new MapSqlParameterSource(),
					(row, index) -> Map.entry(row.getObject("id", UUID.class),
							new NodeReport(row.getString("application_version"), readWorkload(row))))
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	private static @Nullable Workload readWorkload(ResultSet row) throws SQLException {
		if (row.getObject("slots") == null) {
			return null;
		}
		return new Workload(row.getInt("slots"), row.getInt("busy"), row.getLong("succeeded"), row.getLong("failed"),
				SqlValues.texts(row, "failing_types"));
	}

	/**
	 * List the running jobs of a part that has a concurrency key, however long its
	 * backlog is.
	 */
	public List<UUID> runningJobsOfKey(QueuePart part, int max) {
		MapSqlParameterSource values = new MapSqlParameterSource("queue", part.queue())
			.addValue("concurrency_key", part.concurrencyKey())
			.addValue("type", part.type(), Types.VARCHAR)
			.addValue("max_rows", max);
		return this.transaction.queryMany(LIST_RUNNING_JOBS_OF_KEY, values,
				(row, index) -> row.getObject("job_id", UUID.class));
	}

	/**
	 * Describe the jobs of a bulk abort that has been prepared.
	 */
	public AbortPreview previewAbort(UUID bulkAction) {
		return this.transaction
			.queryMany(PREVIEW_ABORT, new MapSqlParameterSource("id", bulkAction),
					(row, index) -> new AbortPreview(row.getLong("ending"), row.getLong("transactional"),
							SqlValues.texts(row, "unpaused_types")))
			.get(0);
	}

}
