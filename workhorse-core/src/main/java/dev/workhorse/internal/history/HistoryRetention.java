package dev.workhorse.internal.history;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps the history small. Each method handles one batch, and returns its number of rows.
 * Only one node may call them at a time.
 */
public final class HistoryRetention {

	private static final SqlStatement FOLD_MINUTES = SqlStatement.load(HistoryRetention.class, "fold-minutes.sql");

	private static final SqlStatement REMOVE_HOURS = SqlStatement.load(HistoryRetention.class, "remove-hours.sql");

	private HistoryRetention() {
	}

	public static int foldMinutes(SchemaJdbc jdbc, int maxRows) {
		return jdbc.queryOne(FOLD_MINUTES,
				new MapSqlParameterSource("kept_ms", Period.MINUTES_KEPT.toMillis()).addValue("max_rows", maxRows),
				(row, index) -> row.getInt("folded"));
	}

	public static int removeHours(SchemaJdbc jdbc, int maxRows) {
		return jdbc.update(REMOVE_HOURS,
				new MapSqlParameterSource("kept_ms", Period.KEPT.toMillis()).addValue("max_rows", maxRows));
	}

}
