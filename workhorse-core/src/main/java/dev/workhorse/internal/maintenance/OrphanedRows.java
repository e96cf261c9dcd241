package dev.workhorse.internal.maintenance;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Removes rows whose job no longer exists: either signals (messages sent to a job), or
 * rows of {@code job_origin}, which links removed jobs to related jobs and events. Such
 * rows remain if a node of an older release removed the job, or if the row was not
 * committed when the job was removed. Each call scans the next batch of rows.
 */
final class OrphanedRows {

	private static final SqlStatement REMOVE_ORPHANED_SIGNALS = SqlStatement.load(OrphanedRows.class,
			"remove-orphaned-signals.sql");

	/**
	 * Deletes the links from removed jobs to related jobs or events that no longer exist
	 * either.
	 */
	private static final SqlStatement REMOVE_ORPHANED_ORIGINS = SqlStatement.load(OrphanedRows.class,
			"remove-orphaned-origins.sql");

	private static final int ROWS_PER_CALL = 1_000;

	private static final UUID INITIAL_CURSOR = new UUID(0, 0);

	private final SqlStatement statement;

	private volatile UUID cursor = INITIAL_CURSOR;

	private OrphanedRows(SqlStatement statement) {
		this.statement = statement;
	}

	static OrphanedRows forSignals() {
		return new OrphanedRows(REMOVE_ORPHANED_SIGNALS);
	}

	/**
	 * Create the clean-up of {@code job_origin}, the table that links removed jobs to
	 * related jobs and events.
	 */
	static OrphanedRows forLineage() {
		return new OrphanedRows(REMOVE_ORPHANED_ORIGINS);
	}

	void removeFromNextBatch(SchemaJdbc jdbc) {
		List<UUID> next = jdbc.query(this.statement,
				new MapSqlParameterSource("after", this.cursor).addValue("max_rows", ROWS_PER_CALL),
				(row, index) -> row.getObject("job_id", UUID.class));
		this.cursor = (next.isEmpty()) ? INITIAL_CURSOR : next.get(0);
	}

}
