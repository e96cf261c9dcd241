package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;

import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.TransactionSystemException;

/**
 * Answers a request that has lost its database connection. It only gets exceptions that
 * the application's exception handlers have left unhandled.
 */
final class LostConnections {

	private static final Logger logger = LoggerFactory.getLogger(LostConnections.class);

	/**
	 * The connection is closed or broken (08), or the server has ended the session (57P).
	 */
	private static final Set<String> SQL_STATES = Set.of("08003", "08006", "08007", "57P01", "57P02");

	private LostConnections() {
	}

	static boolean isCauseOf(@Nullable Throwable failure) {
		// A pool that times out quotes its last failure, but this request had no
		// connection to lose.
		if (failure == null || failure instanceof SQLTransientConnectionException) {
			return false;
		}
		if (failure instanceof SQLException sql && SQL_STATES.contains(String.valueOf(sql.getSQLState()))) {
			return true;
		}
		// The rollback fails too, and its exception replaces the first one.
		if (failure instanceof TransactionSystemException rollback && isCauseOf(rollback.getApplicationException())) {
			return true;
		}
		return isCauseOf(failure.getCause());
	}

	/**
	 * Log the failure, and return the response for it.
	 */
	static Refusal report(Throwable failure) {
		logger.warn("A request to the workhorse endpoint lost its database connection", failure);
		return new Refusal(503, "Service Unavailable",
				"This node lost its database connection during the request. Try again when the database is back. "
						+ "An action may have taken effect, so check that before you repeat it.");
	}

}
