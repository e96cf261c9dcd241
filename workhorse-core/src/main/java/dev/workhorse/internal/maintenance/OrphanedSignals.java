package dev.workhorse.internal.maintenance;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Removes signals that have outlived their job, because a node of schema version 1
 * removed it or the signal was not committed yet. Each run looks at one slice of the
 * signals.
 */
final class OrphanedSignals {

	private static final SqlStatement REMOVE_ORPHANED_SIGNALS = SqlStatement.load(OrphanedSignals.class,
			"remove-orphaned-signals.sql");

	private static final int SLICE = 1_000;

	private static final UUID START = new UUID(0, 0);

	private volatile UUID cursor = START;

	void removeSome(SchemaJdbc jdbc) {
		List<UUID> next = jdbc.query(REMOVE_ORPHANED_SIGNALS,
				new MapSqlParameterSource("after", this.cursor).addValue("max_rows", SLICE),
				(row, index) -> row.getObject("job_id", UUID.class));
		this.cursor = (next.isEmpty()) ? START : next.get(0);
	}

}
