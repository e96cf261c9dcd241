package dev.workhorse.internal.wakeup;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.sql.DataSource;

import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.sql.Backend;
import dev.workhorse.internal.sql.DatabaseFailure;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * Detects a pooler in transaction mode, without changing any session. Behind such a
 * pooler, {@code LISTEN} would stay active on a session that other clients use, and fill
 * their connections with notifications that nobody reads.
 */
final class SharedSessions {

	private static final int MAX_BACKEND_PID_CHECKS = 20;

	private static final Duration MAX_CONNECTION_WAIT = Duration.ofSeconds(2);

	private SharedSessions() {
	}

	/**
	 * Whether a connection may share its server session with other clients, as behind a
	 * pooler in transaction mode. The test needs a second connection. If there is a
	 * pooler and no second connection is free, the result is {@code true}, to be safe.
	 */
	static boolean mayShareSession(Connection connection, DataSource pool) throws SQLException {
		if (Backend.isDirect(connection)) {
			return false;
		}
		int session = Backend.pid(connection);
		// Get the second connection on another thread, so that the wait can be limited. A
		// pool with only one connection would block until its own timeout.
		CompletableFuture<Connection> second = CompletableFuture.supplyAsync(() -> connect(pool),
				(task) -> SharedThreads.newThread("pooler-check", task).start());
		try {
			Connection other = second.get(MAX_CONNECTION_WAIT.toMillis(), TimeUnit.MILLISECONDS);
			for (int i = 0; i < MAX_BACKEND_PID_CHECKS; i++) {
				if (Backend.pid(other) == session || Backend.pid(connection) != session) {
					return true;
				}
			}
			return false;
		}
		catch (ExecutionException ex) {
			throw new SQLException(DatabaseFailure.cause(ex), ex);
		}
		catch (TimeoutException ex) {
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return true;
		}
		finally {
			Future<?> unused = second.thenAccept(JdbcUtils::closeConnection);
		}
	}

	private static Connection connect(DataSource pool) {
		try {
			return pool.getConnection();
		}
		catch (SQLException ex) {
			throw new CompletionException(ex);
		}
	}

}
