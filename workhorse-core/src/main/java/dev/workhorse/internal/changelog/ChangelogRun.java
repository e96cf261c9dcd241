package dev.workhorse.internal.changelog;

import java.sql.Connection;

/**
 * One file for Liquibase to apply.
 *
 * @param path the name under which Liquibase records the file
 * @param sql its text, without placeholders: Liquibase would fill them from system
 * properties and the environment first
 * @param tables where Liquibase keeps its records
 * @param beforeChange called before each change
 */
public record ChangelogRun(String path, String sql, Tables tables, BeforeChange beforeChange) {

	/**
	 * The tables of Liquibase.
	 *
	 * @param schema their schema
	 * @param log the table of applied change sets
	 * @param lock the table with the lock
	 */
	public record Tables(String schema, String log, String lock) {

		/**
		 * Return Liquibase's usual tables in a schema.
		 */
		public static Tables in(String schema) {
			return new Tables(schema, "databasechangelog", "databasechangeloglock");
		}

	}

	/**
	 * Prepares the connection for a change.
	 */
	@FunctionalInterface
	public interface BeforeChange {

		/** Prepares nothing. */
		BeforeChange NOTHING = (connection, inTransaction) -> {
		};

		void prepare(Connection connection, boolean inTransaction);

	}

}
