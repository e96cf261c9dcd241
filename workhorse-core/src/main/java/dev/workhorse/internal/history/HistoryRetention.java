package dev.workhorse.internal.history;

import java.time.Duration;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Limits the size of the stored statistics per job type: it merges old per-minute rows
 * into hourly rows, and deletes old hourly rows.
 */
public final class HistoryRetention {

	/**
	 * The age at which a per-minute row of statistics is merged into the row for its
	 * hour.
	 */
	public static final Duration MINUTE_ROW_RETENTION = Period.MINUTE_ROW_RETENTION;

	/**
	 * The age at which an hourly row of statistics is deleted, counted from the start of
	 * its hour.
	 */
	public static final Duration HOUR_ROW_RETENTION = Period.RETENTION.plusHours(1);

	/**
	 * Merges old per-minute rows of job statistics into hourly rows.
	 */
	private static final SqlStatement FOLD_MINUTES = SqlStatement.load(HistoryRetention.class, "fold-minutes.sql");

	/**
	 * Deletes old hourly rows of job statistics.
	 */
	private static final SqlStatement REMOVE_HOURS = SqlStatement.load(HistoryRetention.class, "remove-hours.sql");

	private HistoryRetention() {
	}

	/**
	 * Merge one batch of old per-minute rows into hourly rows, and delete one batch of
	 * old hourly rows. Only one node may call this method at a time.
	 * @return the number of rows in the larger batch
	 */
	public static int mergeAndDeleteOldRows(SchemaJdbc jdbc, int maxRows) {
		MapSqlParameterSource values = new MapSqlParameterSource("max_rows", maxRows)
			.addValue("minutes_kept_ms", MINUTE_ROW_RETENTION.toMillis())
			.addValue("kept_ms", HOUR_ROW_RETENTION.toMillis());
		int folded = jdbc.queryOne(FOLD_MINUTES, values, (row, index) -> row.getInt("folded"));
		return Math.max(folded, jdbc.update(REMOVE_HOURS, values));
	}

}
