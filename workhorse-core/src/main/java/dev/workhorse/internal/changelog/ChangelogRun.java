package dev.workhorse.internal.changelog;

import java.sql.Connection;

/**
 * A changelog file for Liquibase to apply.
 *
 * @param path the name under which Liquibase records the file
 * @param sql the file's text with all placeholders replaced, because Liquibase would
 * prefer values from system properties and the environment
 * @param tables where Liquibase keeps its records
 * @param beforeChange called before each change
 */
public record ChangelogRun(String path, String sql, Tables tables, BeforeChange beforeChange) {

	/**
	 * The tables in which Liquibase keeps its records.
	 *
	 * @param schema their schema
	 * @param log the table of applied change sets
	 * @param lock the table with the lock
	 */
	public record Tables(String schema, String log, String lock) {

		/**
		 * Return the tables with Liquibase's default names, in the given schema.
		 */
		public static Tables in(String schema) {
			return new Tables(schema, "databasechangelog", "databasechangeloglock");
		}

	}

	/**
	 * A callback that prepares the connection before Liquibase runs a change.
	 */
	@FunctionalInterface
	public interface BeforeChange {

		/**
		 * A callback that does nothing.
		 */
		BeforeChange NOTHING = (connection, inTransaction) -> {
		};

		void prepare(Connection connection, boolean inTransaction);

	}

}
