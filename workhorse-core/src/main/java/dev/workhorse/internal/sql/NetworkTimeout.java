package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

import org.springframework.jdbc.core.ConnectionCallback;

/**
 * Gives a connection up if the database does not answer in time. Use this only for
 * statements that change nothing but their session: a stalled server still runs what it
 * has been sent, so it would commit a claim that the worker has given up.
 */
public final class NetworkTimeout {

	private static final int TIMEOUT_MILLIS = (int) Duration.ofSeconds(5).toMillis();

	private NetworkTimeout() {
	}

	/**
	 * Run work with the timeout, and then restore the connection's own. A connection that
	 * hides its driver gets no timeout.
	 */
	public static <T extends @Nullable Object> T call(Connection connection, ConnectionCallback<T> work)
			throws SQLException {
		// The work runs on a closed connection too, because a pool discards a connection
		// only once it has seen a statement fail.
		if (!connection.isWrapperFor(PGConnection.class)
				|| !(connection.unwrap(PGConnection.class) instanceof Connection driver) || driver.isClosed()) {
			return work.doInConnection(connection);
		}
		int before = driver.getNetworkTimeout();
		driver.setNetworkTimeout(Runnable::run, (before > 0) ? Math.min(before, TIMEOUT_MILLIS) : TIMEOUT_MILLIS);
		try {
			return work.doInConnection(connection);
		}
		finally {
			if (!driver.isClosed()) {
				driver.setNetworkTimeout(Runnable::run, before);
			}
		}
	}

}
