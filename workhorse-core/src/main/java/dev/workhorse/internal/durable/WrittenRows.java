package dev.workhorse.internal.durable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many rows a database session has written. The counts include earlier transactions
 * of the session, so only their differences are meaningful.
 *
 * @param byTable the counts by the name of the table
 */
record WrittenRows(Map<String, Long> byTable) {

	/**
	 * The query is inline, because on Citus the statements from SQL files run in another
	 * session, on a data node. The savepoint releases the lock on the catalog, for which
	 * a {@code vacuum full} would wait. Temporary tables do not count, and nor do those
	 * that a wait writes to.
	 */
	private static final String COUNT_SQL = """
			savepoint workhorse_written_rows;
			select relname, written
			from pg_catalog.pg_class
			cross join lateral (
			  select pg_stat_get_xact_tuples_inserted(oid) + pg_stat_get_xact_tuples_updated(oid)
			    + pg_stat_get_xact_tuples_deleted(oid) as written
			) as counted
			where relkind = 'r' and relpersistence <> 't' and written > 0
			  and relnamespace <> cast('pg_catalog' as regnamespace) and relname not in ('job_wait', 'awaited_event');
			rollback to savepoint workhorse_written_rows;
			release savepoint workhorse_written_rows
			""";

	/**
	 * Count in one round trip, inside a transaction that is not aborted.
	 */
	static WrittenRows count(Connection connection) throws SQLException {
		Map<String, Long> counts = new HashMap<>();
		try (Statement statement = connection.createStatement()) {
			statement.execute(COUNT_SQL);
			statement.getMoreResults();
			try (ResultSet rows = statement.getResultSet()) {
				while (rows.next()) {
					counts.merge(rows.getString(1), rows.getLong(2), Long::sum);
				}
			}
		}
		return new WrittenRows(counts);
	}

	List<String> tablesWrittenSince(WrittenRows before) {
		return this.byTable.entrySet()
			.stream()
			.filter((table) -> table.getValue() > before.byTable.getOrDefault(table.getKey(), 0L))
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

}
