package dev.workhorse.internal.schema;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;

import dev.workhorse.internal.sql.ConnectionFailures;

import org.springframework.core.NestedExceptionUtils;

/**
 * Explains why the schema could not be read or changed, and suggests a next step based on
 * the SQL state.
 */
final class FailureAdvice {

	private FailureAdvice() {
	}

	/**
	 * Return the cause of a failure and the next step.
	 * @param ifDenied the next step if the database user lacks a privilege
	 */
	static String explain(Throwable failure, String ifDenied) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		return cause.getMessage() + "; " + suggestRemedy(failure, ifDenied);
	}

	private static String suggestRemedy(Throwable failure, String ifDenied) {
		if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof SQLTransientConnectionException) {
			return "the pool had no free connection, and an upgrade needs at least two connections";
		}
		String state = sqlState(failure);
		return switch (state) {
			case "42501" -> ifDenied;
			case "25006" -> "connect to the primary server, with a user whose transactions are not read-only";
			case "25P03" -> adviceToDisable("idle_in_transaction_session_timeout");
			case "25P04" -> adviceToDisable("transaction_timeout");
			case "55P03" -> adviceToDisable("lock_timeout");
			case "57014" -> "unless somebody cancelled the statement, " + adviceToDisable("statement_timeout");
			case "" -> "correct that, then start again";
			default -> (ConnectionFailures.isLostOrRefused(state))
					? "check that PostgreSQL is running and reachable, then start again"
					: "correct that (SQL state %s), then start again".formatted(state);
		};
	}

	private static String adviceToDisable(String timeout) {
		return "set %s to 0 for the database user, then start again".formatted(timeout);
	}

	/**
	 * Return the innermost SQL state of a failure, or an empty string.
	 */
	static String sqlState(Throwable failure) {
		String state = "";
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SQLException sql) {
				state = Objects.requireNonNullElse(sql.getSQLState(), state);
			}
		}
		return state;
	}

}
