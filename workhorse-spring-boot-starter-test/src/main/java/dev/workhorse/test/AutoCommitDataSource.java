package dev.workhorse.test;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import org.springframework.core.InfrastructureProxy;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Lets the tester's own statements join the test's transaction, or else commit by
 * themselves, even if the application's pool has auto-commit turned off.
 */
final class AutoCommitDataSource extends DelegatingDataSource implements InfrastructureProxy {

	AutoCommitDataSource(DataSource pool) {
		super(pool);
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection connection = super.getConnection();
		try {
			// No need to undo this: the pool resets auto-commit when the connection is
			// returned.
			connection.setAutoCommit(true);
			return connection;
		}
		catch (SQLException ex) {
			JdbcUtils.closeConnection(connection);
			throw ex;
		}
	}

	@Override
	public Object getWrappedObject() {
		return TransactionSynchronizationUtils.unwrapResourceIfNecessary(obtainTargetDataSource());
	}

}
