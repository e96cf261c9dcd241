package dev.workhorse.internal.history;

import java.time.Duration;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps the history small.
 */
public final class HistoryRetention {

	/** The age at which a minute is folded into its hour. */
	public static final Duration MINUTES = Period.MINUTES_KEPT;

	/** The age at which an hour is removed, counted from its start. */
	public static final Duration HOURS = Period.KEPT.plusHours(1);

	private static final SqlStatement FOLD_MINUTES = SqlStatement.load(HistoryRetention.class, "fold-minutes.sql");

	private static final SqlStatement REMOVE_HOURS = SqlStatement.load(HistoryRetention.class, "remove-hours.sql");

	private HistoryRetention() {
	}

	/**
	 * Fold one batch of old minutes, and remove one batch of old hours. Only one node may
	 * call this method at a time.
	 * @return the number of rows in the larger batch
	 */
	public static int shrink(SchemaJdbc jdbc, int maxRows) {
		MapSqlParameterSource values = new MapSqlParameterSource("max_rows", maxRows)
			.addValue("minutes_kept_ms", MINUTES.toMillis())
			.addValue("kept_ms", HOURS.toMillis());
		int folded = jdbc.queryOne(FOLD_MINUTES, values, (row, index) -> row.getInt("folded"));
		return Math.max(folded, jdbc.update(REMOVE_HOURS, values));
	}

}
