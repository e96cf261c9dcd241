package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Makes PostgreSQL end a transaction whose node has vanished, so that its locks do not
 * hold up the other nodes for hours. A node that merely pauses loses its transaction too,
 * so use this only for work that is then repeated, and never for a caller's request.
 */
public final class IdleTransactionLimit {

	/**
	 * How long a node may be silent in the middle of a transaction. This is longer than
	 * the default lease, so that a shorter pause loses no result that is being stored.
	 */
	public static final Duration LIMIT = Duration.ofSeconds(40);

	private static final SqlStatement LIMIT_IDLE_TIME = SqlStatement.load(IdleTransactionLimit.class,
			"limit-idle-time.sql");

	private volatile boolean sessionsHaveLimit;

	/**
	 * Limit the current transaction. This costs a round trip, unless an earlier call has
	 * found that the pool's sessions have such a limit anyway.
	 */
	public void applyToTransaction(JdbcTemplate jdbc) {
		if (!this.sessionsHaveLimit) {
			this.sessionsHaveLimit = LIMIT_IDLE_TIME.query(jdbc, parameters(true), (row, index) -> true).isEmpty();
		}
	}

	/**
	 * Limit all transactions of a session that no other client shares.
	 */
	public static void applyToSession(Connection connection) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(LIMIT_IDLE_TIME.text())) {
			LIMIT_IDLE_TIME.bind(parameters(false)).setValues(statement);
			statement.execute();
		}
	}

	private static MapSqlParameterSource parameters(boolean local) {
		return new MapSqlParameterSource("limit_ms", LIMIT.toMillis()).addValue("local", local);
	}

}
