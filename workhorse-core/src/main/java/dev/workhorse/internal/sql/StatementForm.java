package dev.workhorse.internal.sql;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Decides in which form the statements of one store are sent.
 */
@FunctionalInterface
public interface StatementForm {

	/**
	 * Return what to send. It takes the same values and has the same result.
	 * @param statement a statement as it was loaded
	 * @param jdbc the connection that will send it, perhaps in a read-only transaction
	 */
	SqlStatement of(SqlStatement statement, JdbcTemplate jdbc);

}
