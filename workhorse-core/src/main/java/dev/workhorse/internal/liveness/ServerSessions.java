package dev.workhorse.internal.liveness;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import org.postgresql.PGConnection;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The sessions that a server has for the job database at one moment.
 *
 * @param url the URL under which the server has answered
 * @param serverStart when the server started, which tells it from other servers
 * @param pids the process ids of the sessions
 * @param standby whether the server is a standby
 * @param direct whether no pooler stands before it, which would give its clients process
 * ids of its own
 * @param anySilent whether {@link SilentTransactions} could find anything
 */
record ServerSessions(String url, Instant serverStart, Set<Integer> pids, boolean standby, boolean direct,
		boolean anySilent) {

	private static final SqlStatement LIST_SESSIONS = SqlStatement.load(ServerSessions.class, "list-sessions.sql");

	static ServerSessions query(Connection connection, SqlParameterSource silence) throws SQLException {
		String url = String.valueOf(connection.getMetaData().getURL());
		int reportedPid = (connection.isWrapperFor(PGConnection.class))
				? connection.unwrap(PGConnection.class).getBackendPID() : 0;
		JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		return DataAccessUtils.requiredSingleResult(LIST_SESSIONS.query(jdbc, silence,
				(row, index) -> new ServerSessions(url, SqlValues.instant(row, "server_start"),
						Set.copyOf(Arrays.asList((Integer[]) row.getArray("pids").getArray())),
						row.getBoolean("standby"), row.getInt("own_pid") == reportedPid,
						row.getBoolean("any_silent"))));
	}

}
