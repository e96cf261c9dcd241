package dev.workhorse.testsupport;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A database and its pool, which one test class after another borrows. The sessions keep
 * their plans, which take half of a new database's time. Between two classes, it gets the
 * rows of its template back. It is given up if anything else has changed.
 */
final class ReusedDatabase {

	/** More dead rows would slow down the next classes, so the tables are truncated. */
	private static final long MAX_BYTES = 4 << 20;

	private static final String DESCRIBE_CATALOG = """
			select md5(string_agg(line, ',' order by line))
			from (
			  select concat(relname, relnamespace, relowner, relacl, reloptions, relrowsecurity)
			  from pg_class where oid >= 16384
			  union all select concat(attrelid, attname, atttypid, attnotnull, atthasdef, attacl)
			  from pg_attribute where attrelid >= 16384
			  union all select concat(nspname, nspowner, nspacl) from pg_namespace where nspname !~ '^pg_'
			  union all select concat(oid, xmin) from pg_proc where oid >= 16384
			  union all select concat(oid, tgenabled) from pg_trigger
			  union all select concat(oid) from pg_constraint where oid >= 16384
			  union all select concat(oid) from pg_type where oid >= 16384
			  union all select concat(oid) from pg_default_acl
			  union all select concat(datacl, datallowconn, datconnlimit, setrole, setconfig)
			  from pg_database left join pg_db_role_setting on setdatabase = oid where datname = current_database()
			) as catalog (line)
			""";

	private static final String LIST_TABLES = """
			select oid::regclass::text from pg_class where oid >= 16384 and relkind = 'r' order by oid desc
			""";

	private static final String END_OTHER_SESSIONS = """
			select coalesce(bool_and(pg_terminate_backend(pid, 5000)), true)
			from pg_stat_activity
			where datname = current_database() and backend_type = 'client backend' and application_name <> datname
			""";

	private final String name;

	private final HikariDataSource pool;

	private final JdbcTemplate jdbc;

	private final String catalog;

	private final List<String> tables;

	/** The template's rows as JSON, by table. */
	private final Map<String, String> rows;

	ReusedDatabase(String name, HikariConfig config) {
		// The name tells the pool's sessions from others. Sent at the login, it outlasts
		// "reset all".
		config.addDataSourceProperty("ApplicationName", name);
		config.addDataSourceProperty("assumeMinServerVersion", "15");
		this.name = name;
		this.pool = new HikariDataSource(config);
		this.jdbc = new JdbcTemplate(this.pool);
		this.catalog = text(DESCRIBE_CATALOG);
		this.tables = this.jdbc.query(LIST_TABLES, (row, index) -> row.getString(1));
		this.rows = this.tables.stream()
			.collect(Collectors.toMap((table) -> table, (table) -> text("select json_agg(t) from " + table + " as t")));
		this.rows.values().removeIf(String::isEmpty);
	}

	String name() {
		return this.name;
	}

	HikariDataSource pool() {
		return this.pool;
	}

	/**
	 * Removes what the last class has left.
	 * @return whether the next class can use the database
	 */
	boolean restore() {
		if (this.pool.getHikariPoolMXBean().getActiveConnections() > 0) {
			return false;
		}
		try {
			resetSessions();
			if (!Boolean.TRUE.equals(this.jdbc.queryForObject(END_OTHER_SESSIONS, Boolean.class))) {
				return false;
			}
			dropTablesOfTests();
			if (!this.catalog.equals(text(DESCRIBE_CATALOG))) {
				return false;
			}
			if (bytes() > MAX_BYTES) {
				this.jdbc.execute("truncate " + String.join(", ", this.tables));
			}
			restoreRows();
			return true;
		}
		catch (SQLException | DataAccessException ex) {
			// for example, the class has ended the sessions of the pool
			return false;
		}
	}

	private void resetSessions() throws SQLException {
		List<Connection> sessions = new ArrayList<>();
		try {
			do {
				Connection session = this.pool.getConnection();
				sessions.add(session);
				try (Statement statement = session.createStatement()) {
					statement
						.execute("reset role; reset all; unlisten *; discard temp; select pg_advisory_unlock_all()");
				}
			}
			while (this.pool.getHikariPoolMXBean().getIdleConnections() > 0);
		}
		finally {
			for (Connection session : sessions) {
				session.close();
			}
		}
	}

	private void dropTablesOfTests() {
		List<String> added = new ArrayList<>(this.jdbc.query(LIST_TABLES, (row, index) -> row.getString(1)));
		added.removeAll(this.tables);
		if (!added.isEmpty()) {
			this.jdbc.execute("drop table " + String.join(", ", added) + " cascade");
		}
	}

	private long bytes() {
		return Long.parseLong(text("select sum(pg_relation_size(oid)) from pg_class where oid >= 16384"));
	}

	private void restoreRows() {
		// Unlike "truncate", "delete" keeps the plans. The second pass removes what
		// triggers have written during the first.
		String deletes = this.tables.stream()
			.map((table) -> "delete from " + table + ";")
			.collect(Collectors.joining());
		this.jdbc.execute(deletes + deletes);
		this.rows.forEach((table, json) -> this.jdbc.update(
				"insert into %s select * from json_populate_recordset(null::%1$s, ?::json)".formatted(table), json));
	}

	private String text(String query) {
		String text = this.jdbc.queryForObject(query, String.class);
		return (text != null) ? text : "";
	}

}
