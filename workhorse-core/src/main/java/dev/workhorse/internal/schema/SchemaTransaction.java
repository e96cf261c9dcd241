package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import dev.workhorse.internal.changelog.ChangelogException;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Schema work that runs in a transaction on its own connection. The transaction is rolled
 * back unless the work commits it.
 */
@FunctionalInterface
interface SchemaTransaction {

	/**
	 * Run the statements of this transaction, and commit them if they are to be kept.
	 */
	void work(Connection connection, JdbcTemplate jdbc) throws SQLException, ChangelogException;

	static void run(DataSource dataSource, SchemaTransaction transaction) throws SQLException, ChangelogException {
		try (Connection connection = dataSource.getConnection()) {
			boolean autoCommit = connection.getAutoCommit();
			connection.setAutoCommit(false);
			try {
				transaction.work(connection, new JdbcTemplate(new SingleConnectionDataSource(connection, true)));
			}
			finally {
				connection.rollback();
				connection.setAutoCommit(autoCommit);
			}
		}
	}

}
