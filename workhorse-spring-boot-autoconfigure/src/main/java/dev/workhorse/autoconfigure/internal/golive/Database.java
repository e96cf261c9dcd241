package dev.workhorse.autoconfigure.internal.golive;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import dev.workhorse.internal.sql.Backend;
import dev.workhorse.internal.sql.NetworkTimeout;
import dev.workhorse.internal.sql.SqlStatement;
import org.postgresql.PGConnection;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.EmptySqlParameterSource;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The facts about one connection of the application's pool, and about its server. Each
 * fact is read on its own, because a role or a wrapper may refuse some of them.
 */
final class Database {

	private static final SqlStatement FIND_SETTINGS = SqlStatement.load(Database.class, "find-settings.sql");

	private static final SqlStatement FIND_CONNECTION_LIMITS = SqlStatement.load(Database.class,
			"find-connection-limits.sql");

	private static final SqlStatement FIND_UNVACUUMED_TABLES = SqlStatement.load(Database.class,
			"find-unvacuumed-tables.sql");

	private static final String HIDDEN_DRIVER = "A wrapper hides PostgreSQL's driver.";

	private final Reading<Integer> socketTimeoutMillis;

	private final Reading<String> url;

	private final Reading<Boolean> pooled;

	private final Reading<List<Setting>> settings;

	private final Reading<ConnectionLimits> limits;

	private final Reading<List<String>> unvacuumedTables;

	private Database(Connection connection, String schema) {
		// This covers the URL, the pool's driver properties and the driver's defaults.
		this.socketTimeoutMillis = Reading.of(HIDDEN_DRIVER, connection::getNetworkTimeout);
		this.url = Reading.of(HIDDEN_DRIVER,
				() -> ((Connection) connection.unwrap(PGConnection.class)).getMetaData().getURL());
		this.pooled = Reading.of("This node could not tell whether a pooler is in between.",
				() -> !NetworkTimeout.call(connection, Backend::isDirect));
		this.settings = Reading.of("This node could not read pg_settings.", () -> query(connection, FIND_SETTINGS,
				EmptySqlParameterSource.INSTANCE,
				(row, index) -> new Setting(row.getString("name"), row.getString("setting"), row.getString("source"))));
		this.limits = Reading.of("This node could not read pg_roles or pg_database.",
				() -> query(connection, FIND_CONNECTION_LIMITS, EmptySqlParameterSource.INSTANCE,
						(row, index) -> new ConnectionLimits(row.getInt("reserved"), row.getInt("of_database"),
								row.getInt("of_role")))
					.get(0));
		this.unvacuumedTables = Reading.of("This node could not read pg_class.",
				() -> query(connection, FIND_UNVACUUMED_TABLES, new MapSqlParameterSource("schema", schema),
						(row, index) -> row.getString("name")));
	}

	static Database read(DataSource connections, String schema) throws SQLException {
		try (Connection connection = connections.getConnection()) {
			return new Database(connection, schema);
		}
	}

	private static <T> List<T> query(Connection connection, SqlStatement statement, SqlParameterSource parameters,
			RowMapper<T> row) throws SQLException {
		return NetworkTimeout.call(connection, (same) -> statement
			.query(new JdbcTemplate(new SingleConnectionDataSource(same, true)), parameters, row));
	}

	int socketTimeoutMillis() {
		return this.socketTimeoutMillis.get();
	}

	/**
	 * The URL that PostgreSQL's driver was given. It may contain a password.
	 */
	String url() {
		return this.url.get();
	}

	/**
	 * Whether a pooler such as PgBouncer is between this node and PostgreSQL.
	 */
	boolean isPooled() {
		return this.pooled.get();
	}

	Setting setting(String name) {
		return this.settings.get().stream().filter((setting) -> setting.name().equals(name)).findFirst().orElseThrow();
	}

	ConnectionLimits connectionLimits() {
		return this.limits.get();
	}

	/**
	 * The qualified names of the job store's tables for which autovacuum is turned off.
	 */
	List<String> unvacuumedTables() {
		return this.unvacuumedTables.get();
	}

	/**
	 * The limits that apply to the application's role besides {@code max_connections}.
	 *
	 * @param reserved how many of the server's connections the role may not use
	 * @param ofDatabase the limit of the database, or -1 for none
	 * @param ofRole the limit of the role, or -1 for none
	 */
	record ConnectionLimits(int reserved, int ofDatabase, int ofRole) {
	}

}
