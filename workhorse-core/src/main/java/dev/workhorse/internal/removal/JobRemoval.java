package dev.workhorse.internal.removal;

import java.sql.Types;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.durable.CancelChildren;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.operations.CancelOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Cancels and purges jobs: for an operator, and for a node that releases a job which an
 * operator wanted gone while it was claimed.
 */
public final class JobRemoval {

	private static final SqlStatement CANCEL_JOB = SqlStatement.load(JobRemoval.class, "cancel-job.sql");

	private static final SqlStatement PURGE_QUEUE = SqlStatement.load(JobRemoval.class, "purge-queue.sql")
		.plannedAnew();

	private static final SqlStatement REQUEST_PURGE = SqlStatement.load(JobRemoval.class, "request-purge.sql");

	/** The max number of jobs that one statement purges. */
	public static final int PURGED_AT_ONCE = 1_000;

	private final SchemaJdbc jdbc;

	private final String audit;

	/**
	 * Create a removal.
	 * @param audit the actor and the reason as JSON text
	 */
	public JobRemoval(SchemaJdbc jdbc, String audit) {
		this.jdbc = jdbc;
		this.audit = audit;
	}

	/**
	 * Cancel a job and the children that end with it. Call this in a transaction.
	 */
	public CancelOutcome cancel(UUID jobId) {
		CancelOutcome outcome = cancelWithoutChildren(jobId);
		if (outcome == CancelOutcome.CANCELLED) {
			CancelChildren.of(this.jdbc, List.of(jobId));
		}
		return outcome;
	}

	public CancelOutcome cancelWithoutChildren(UUID jobId) {
		List<CancelOutcome> outcomes = this.jdbc.query(CANCEL_JOB, values(null, jobId),
				(row, index) -> CancelOutcome.valueOf(row.getString("outcome")));

		return (outcomes.isEmpty()) ? CancelOutcome.NOT_FOUND : outcomes.get(0);
	}

	public void purge(UUID jobId) {
		purge(values(null, jobId));
	}

	/**
	 * Purge the next waiting jobs of a queue.
	 * @return how many were removed, not counting those that are claimed ahead
	 */
	public long purgeNext(String queue) {
		// Mark claimed jobs first, so that a job that is released in between is not
		// missed.
		this.jdbc.update(REQUEST_PURGE, values(queue, null));
		return purge(values(queue, null));
	}

	private long purge(MapSqlParameterSource values) {
		return this.jdbc.queryOne(PURGE_QUEUE, values.addValue("max_rows", PURGED_AT_ONCE),
				(row, index) -> row.getLong(1));
	}

	private MapSqlParameterSource values(@Nullable String queue, @Nullable UUID jobId) {
		return new MapSqlParameterSource("details", this.audit).addValue("queue", queue, Types.VARCHAR)
			.addValue("id", jobId, Types.OTHER);
	}

}
