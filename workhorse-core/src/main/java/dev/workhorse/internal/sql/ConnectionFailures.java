package dev.workhorse.internal.sql;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionSystemException;

/**
 * Recognizes the failure of a connection by its SQL state. A connection is <em>lost</em>
 * if it was open, so that its last statement may have committed. It is <em>refused</em>
 * if the server or a pooler did not provide one.
 */
public final class ConnectionFailures {

	/**
	 * The driver finds the connection closed or broken (08), or the server ends the
	 * session, because of a transaction's time limit (25P) or for another reason (57P).
	 */
	private static final Set<String> LOST_STATES = Set.of("08003", "08006", "08007", "25P03", "25P04", "57P01", "57P02",
			"57P04", "57P05");

	private static final String CONNECTION_EXCEPTION_CLASS = "08";

	private static final String CANNOT_CONNECT_NOW = "57P03";

	private ConnectionFailures() {
	}

	public static boolean isLost(@Nullable String sqlState) {
		return sqlState != null && LOST_STATES.contains(sqlState);
	}

	public static boolean isLostOrRefused(@Nullable String sqlState) {
		return sqlState != null && (isLost(sqlState) || sqlState.startsWith(CONNECTION_EXCEPTION_CLASS)
				|| sqlState.equals(CANNOT_CONNECT_NOW));
	}

	/**
	 * Whether a lost connection has caused a failure.
	 */
	public static boolean wasLost(@Nullable Throwable failure) {
		// A pool that times out quotes its last failure, but the caller had no connection
		// to lose.
		if (failure == null || failure instanceof SQLTransientConnectionException) {
			return false;
		}
		if (failure instanceof SQLException sql && isLost(sql.getSQLState())) {
			return true;
		}
		// The rollback fails too, and its exception replaces the first one.
		if (failure instanceof TransactionSystemException rollback && wasLost(rollback.getApplicationException())) {
			return true;
		}
		return wasLost(failure.getCause());
	}

	/**
	 * Whether a lost or a refused connection has caused a failure.
	 */
	public static boolean wasLostOrRefused(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SQLException sql && isLostOrRefused(sql.getSQLState())) {
				return true;
			}
		}
		return wasLost(failure);
	}

}
