package dev.workhorse.internal.liveness;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.NetworkTimeout;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Closes the connections whose sessions the database no longer has, as after a failover
 * in which nobody closed them. Loops and handlers would otherwise wait on them until TCP
 * gives up, if ever. It also has the {@link SilentTransactions} of other clients logged.
 */
public final class LostSessions extends Loop {

	/**
	 * Short enough for the heartbeat to return within its lease, even if a check first
	 * waits for a {@link NetworkTimeout}.
	 */
	private static final Duration INTERVAL = Duration.ofSeconds(8);

	private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

	private static final Duration RETRY_DELAY_WITHOUT_PRIVILEGE = Duration.ofMinutes(10);

	private static final Duration SILENT_TRANSACTIONS_INTERVAL = Duration.ofSeconds(30);

	private final WatchedConnections connections = new WatchedConnections();

	private final SilentTransactions silentTransactions;

	private final DataSource worker;

	private final @Nullable DataSource reserve;

	private Deadline nextSilentTransactions = Deadline.after(Duration.ZERO);

	private boolean refusalLogged;

	/**
	 * Create the loop.
	 * @param reserve supplies a connection if the worker's pool does not, because all of
	 * its connections may hang
	 */
	public LostSessions(DataSource worker, @Nullable DataSource reserve) {
		this(worker, reserve, new SilentTransactions());
	}

	LostSessions(DataSource worker, @Nullable DataSource reserve, SilentTransactions silentTransactions) {
		super("session-check");
		this.silentTransactions = silentTransactions;
		this.worker = worker;
		this.reserve = reserve;
	}

	/**
	 * Have a connection closed if the database loses its session, even after it has
	 * returned to its pool. Costs no round trip.
	 */
	public void watch(Connection connection) throws SQLException {
		if (isRunning()) {
			this.connections.add(connection);
		}
	}

	@Override
	protected Duration round() {
		try (Connection connection = connect()) {
			return NetworkTimeout.call(connection, this::check);
		}
		catch (SQLException | DataAccessException ex) {
			if (DatabaseFailure.isPrivilegeMissing(ex)) {
				logMissingPrivilegeOnce("dead connections stay open", ex);
				return RETRY_DELAY_WITHOUT_PRIVILEGE;
			}
			// The other loops report an outage, and a slow database is no failure.
			this.logger.debug("Could not check the database's sessions", ex);
			return RETRY_DELAY;
		}
	}

	private void logMissingPrivilegeOnce(String consequence, Exception refusal) {
		if (!this.refusalLogged) {
			this.refusalLogged = true;
			this.logger.info(
					"Could not list the database's sessions, so {}; "
							+ "grant select on pg_stat_activity and pg_locks: {}",
					consequence, DatabaseFailure.cause(refusal));
		}
	}

	private Connection connect() throws SQLException {
		try {
			return this.worker.getConnection();
		}
		catch (SQLException ex) {
			if (this.reserve == null) {
				throw ex;
			}
			return this.reserve.getConnection();
		}
	}

	private Duration check(Connection connection) throws SQLException {
		this.connections.add(connection);
		Map<Connection, WatchedConnection> snapshot = this.connections.snapshot();
		ServerSessions sessions = ServerSessions.query(connection, this.silentTransactions.parameters());
		close(this.connections.removeLost(snapshot, sessions));
		if (sessions.anySilent() && this.nextSilentTransactions.hasPassed()) {
			this.nextSilentTransactions = Deadline.after(SILENT_TRANSACTIONS_INTERVAL);
			logSilentTransactions(connection);
		}
		return INTERVAL;
	}

	// Only this needs pg_locks, so a refusal must not delay the next check.
	private void logSilentTransactions(Connection connection) {
		try {
			this.silentTransactions.log(new JdbcTemplate(new SingleConnectionDataSource(connection, true)));
		}
		catch (DataAccessException ex) {
			if (!DatabaseFailure.isPrivilegeMissing(ex)) {
				throw ex;
			}
			this.nextSilentTransactions = Deadline.after(RETRY_DELAY_WITHOUT_PRIVILEGE);
			logMissingPrivilegeOnce("silent transactions are not logged", ex);
		}
	}

	private void close(List<Connection> lost) throws SQLException {
		if (!lost.isEmpty()) {
			this.logger.info("Closing the connections whose sessions the database no longer has, as after a failover, "
					+ "or when a handler outlasts idle_in_transaction_session_timeout: {}", lost.size());
		}
		for (Connection connection : lost) {
			// Use a thread for each, because closing a TLS socket can block.
			connection.abort((task) -> SharedThreads.newThread("connection-close", task).start());
		}
	}

}
