package dev.workhorse.internal.sql;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Decides how the statements of one store are sent: as plain SQL, or as function calls on
 * Citus.
 */
@FunctionalInterface
public interface StatementForm {

	/**
	 * Return the form in which to send a statement: the statement itself, or on Citus a
	 * call of an equivalent function. It takes the same parameters and returns the same
	 * result.
	 * @param statement a statement as it was loaded
	 * @param jdbc the connection that will send it, perhaps in a read-only transaction
	 */
	SqlStatement of(SqlStatement statement, JdbcTemplate jdbc);

}
