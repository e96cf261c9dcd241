package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

import org.postgresql.jdbc.PgConnection;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.SqlProvider;

/**
 * Creates JDBC statements that can run several SQL statements, even with
 * {@code prepareThreshold=-1}. With that setting, the driver describes all of them before
 * it runs the first, and mixes up their result columns.
 */
public final class DriverStatements {

	private DriverStatements() {
	}

	/**
	 * Create a statement that runs scripts without server-side preparation.
	 */
	public static Statement unprepared(Connection connection) throws SQLException {
		return (connection.isWrapperFor(PgConnection.class)) ? withThreshold(0, connection, Connection::createStatement)
				: connection.createStatement();
	}

	// Changes the connection's settings only while the statement is created, because a
	// statement copies them then and cannot reset them later.
	private static <S extends Statement> S withThreshold(int threshold, Connection connection,
			ConnectionCallback<S> creator) throws SQLException {
		PgConnection driver = connection.unwrap(PgConnection.class);
		int ownThreshold = driver.getPrepareThreshold();
		boolean forceBinary = driver.getForceBinary();
		driver.setPrepareThreshold(threshold);
		driver.setForceBinary(false);
		try {
			return creator.doInConnection(connection);
		}
		finally {
			driver.setPrepareThreshold(ownThreshold);
			driver.setForceBinary(forceBinary);
		}
	}

	/**
	 * Prepares several queries that share a round trip.
	 *
	 * @param sql the queries, separated by semicolons
	 */
	record SeveralQueries(String sql) implements PreparedStatementCreator, SqlProvider {

		@Override
		public PreparedStatement createPreparedStatement(Connection connection) throws SQLException {
			if (connection.isWrapperFor(PgConnection.class)
					&& connection.unwrap(PgConnection.class).getPrepareThreshold() < 0) {
				return withThreshold(1, connection, (same) -> same.prepareStatement(this.sql));
			}
			return connection.prepareStatement(this.sql);
		}

		@Override
		public String getSql() {
			return this.sql;
		}

	}

}
