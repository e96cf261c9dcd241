package dev.workhorse.internal.liveness;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * A database session that holds a lock, as the log names it.
 *
 * @param pid its process id
 * @param client its role, application and address
 */
public record LockHolder(int pid, String client) {

	private static final SqlStatement FIND_LOCK_HOLDER = SqlStatement.load(LockHolder.class, "find-lock-holder.sql");

	/**
	 * Find the session that holds an advisory lock.
	 */
	public static Optional<LockHolder> ofAdvisoryLock(JdbcTemplate jdbc, long id) {
		return FIND_LOCK_HOLDER.query(jdbc, new MapSqlParameterSource("id", id), (row, index) -> read(row))
			.stream()
			.findFirst();
	}

	static LockHolder read(ResultSet row) throws SQLException {
		String client = "role '%s', application '%s', address %s".formatted(row.getString("role"),
				row.getString("application_name"), Objects.toString(row.getString("address"), "unknown"));
		return new LockHolder(row.getInt("pid"), PrintableText.of(client));
	}

	public String advice() {
		return "If its node is gone, end it with: select pg_terminate_backend(%s)".formatted(this.pid);
	}

	@Override
	public String toString() {
		return "session %s (%s)".formatted(this.pid, this.client);
	}

}
