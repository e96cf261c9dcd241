package dev.workhorse.internal.handler;

import java.sql.SQLException;

import dev.workhorse.internal.observation.Causes;

import org.springframework.transaction.UnexpectedRollbackException;

/**
 * Recognizes and explains rollbacks that happen although the handler threw no exception
 * of its own.
 */
public final class Rollbacks {

	/**
	 * The SQLSTATE that PostgreSQL raises only for a statement in an aborted transaction.
	 */
	private static final String ABORTED_TRANSACTION_SQL_STATE = "25P02";

	private Rollbacks() {
	}

	/**
	 * Explain the rollback of a handler that has caught a database error.
	 */
	public static UnexpectedRollbackException exceptionForIgnoredSqlFailure(Object handler) {
		return new UnexpectedRollbackException(handler + " went on after a failed SQL statement, so PostgreSQL rolls "
				+ "back all its work. Let the exception reach Workhorse, avoid it with \"on conflict do nothing\", or "
				+ "run the statement in a REQUIRES_NEW transaction");
	}

	/**
	 * Whether an error only says that an earlier statement has aborted the transaction.
	 */
	public static boolean isCausedByAbortedTransaction(Throwable error) {
		return Causes.of(error)
			.stream()
			.anyMatch((cause) -> cause instanceof SQLException sql
					&& ABORTED_TRANSACTION_SQL_STATE.equals(sql.getSQLState()));
	}

	/**
	 * Whether an error says that a commit was refused because the handler had lost a job.
	 */
	public static boolean isCausedByLostJob(Throwable error) {
		return Causes.of(error).stream().anyMatch(CommitRefusedException.class::isInstance);
	}

	/**
	 * Whether an error only says that an earlier failure has aborted the transaction or
	 * made it rollback-only.
	 */
	public static boolean isCausedByEarlierFailure(Throwable error) {
		return isCausedByAbortedTransaction(error)
				|| Causes.of(error).stream().anyMatch(UnexpectedRollbackException.class::isInstance);
	}

}
