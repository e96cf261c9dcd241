package dev.workhorse.testsupport;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import com.zaxxer.hikari.HikariDataSource;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The connections of a node that pauses once before a certain statement, until the server
 * has ended its transaction. The server's timer cannot be moved, so it is shortened.
 */
public final class PausingPool extends DelegatingDataSource implements AutoCloseable {

	private final HikariDataSource pool;

	private final AtomicReference<Connection> lastTaken = new AtomicReference<>();

	private final AtomicBoolean paused = new AtomicBoolean();

	/**
	 * Create a pool.
	 * @param database where its connections lead
	 * @param partOfStatement selects the statement, which must run on the connection that
	 * was taken last
	 * @param notice how the node learns that its session has ended
	 * @param passTime moves the node's clock by the length of the pause
	 */
	public PausingPool(TestDatabase database, String partOfStatement, Notice notice, Runnable passTime) {
		this.pool = database.newDataSource((config) -> config.setMinimumIdle(0));
		setTargetDataSource(StatementCounter.on(new DelegatingDataSource(this.pool) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				PausingPool.this.lastTaken.set(connection);
				return connection;
			}

		}, (sql) -> {
			if (sql.contains(partOfStatement) && this.paused.compareAndSet(false, true)) {
				loseSession(new JdbcTemplate(database.dataSource()), notice);
				passTime.run();
			}
		}).dataSource());
	}

	public boolean hasPaused() {
		return this.paused.get();
	}

	private void loseSession(JdbcTemplate observer, Notice notice) {
		JdbcTemplate session = new JdbcTemplate(
				new SingleConnectionDataSource(Objects.requireNonNull(this.lastTaken.get()), true));
		Integer pid = session.queryForObject(
				"select pg_backend_pid() from set_config('idle_in_transaction_session_timeout', '100ms', true)",
				Integer.class);
		Polling.await("the end of the session")
			.until(() -> observer.queryForList("select from pg_stat_activity where pid = ?", pid).isEmpty());
		if (notice == Notice.CLOSED_SOCKET) {
			session.execute((ConnectionCallback<Boolean>) (connection) -> {
				connection.abort(Runnable::run);
				return true;
			});
		}
	}

	@Override
	public void close() {
		this.pool.close();
	}

	/**
	 * How the node learns that its session has ended.
	 */
	public enum Notice {

		/** It reads the server's last message. */
		ERROR_OF_THE_SERVER,

		/** The socket fails before that message is read. */
		CLOSED_SOCKET

	}

}
