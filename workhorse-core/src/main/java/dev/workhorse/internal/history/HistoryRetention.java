package dev.workhorse.internal.history;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps the history small.
 */
public final class HistoryRetention {

	private static final SqlStatement FOLD_MINUTES = SqlStatement.load(HistoryRetention.class, "fold-minutes.sql");

	private static final SqlStatement REMOVE_HOURS = SqlStatement.load(HistoryRetention.class, "remove-hours.sql");

	private HistoryRetention() {
	}

	/**
	 * Fold one batch of old minutes, and remove one of old hours. Only one node may do
	 * that at a time.
	 * @return the number of rows in the larger batch
	 */
	public static int shrink(SchemaJdbc jdbc, int maxRows) {
		MapSqlParameterSource values = new MapSqlParameterSource("max_rows", maxRows)
			.addValue("minutes_kept_ms", Period.MINUTES_KEPT.toMillis())
			.addValue("kept_ms", Period.KEPT.toMillis());
		int folded = jdbc.queryOne(FOLD_MINUTES, values, (row, index) -> row.getInt("folded"));
		return Math.max(folded, jdbc.update(REMOVE_HOURS, values));
	}

}
