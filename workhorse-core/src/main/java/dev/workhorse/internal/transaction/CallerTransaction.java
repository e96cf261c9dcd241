package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs a request in the caller's transaction on the job store's {@code DataSource}, or,
 * where there is none or it has ended, in a short one of its own. Spring transactions of
 * any kind (JDBC, JPA, jOOQ) are seen as long as they expose their connection for that
 * {@code DataSource}.
 */
public final class CallerTransaction {

	/** Any other {@code DataSource} may choose a database by the thread. */
	private static final String PLAIN_POOL = "com.zaxxer.hikari.HikariDataSource";

	private final OwnConnections connections;

	private final DataSource dataSource;

	private final BegunTransaction begun;

	private final SchemaJdbc jdbc;

	private final JoinedTransactions joined;

	/**
	 * Create it.
	 * @param dataSource where the jobs are kept
	 * @param schema the schema
	 */
	public CallerTransaction(DataSource dataSource, String schema) {
		this.connections = new OwnConnections(dataSource);
		this.dataSource = this.connections.target();
		this.begun = new BegunTransaction(this.dataSource);
		this.jdbc = new SchemaJdbc(this.dataSource, schema);
		this.joined = new JoinedTransactions(this.dataSource);
	}

	/**
	 * The connections that requests outside of a transaction take.
	 * @return the connections
	 */
	public OwnConnections connections() {
		return this.connections;
	}

	/**
	 * Runs statements on the connection of the caller's transaction.
	 * @return the schema on it
	 */
	public SchemaJdbc jdbc() {
		return this.jdbc;
	}

	/**
	 * Whether the caller has a transaction that a request would join.
	 * @return whether there is one
	 */
	public boolean isActive() {
		ConnectionHolder bound = bound();
		return bound != null && !EndedTransactions.contain(bound);
	}

	/**
	 * The holder of the connection of the thread's transaction, which may have ended. A
	 * connection that was only used beside the transaction of another {@code DataSource}
	 * is bound, too, but nobody ends its transaction: it commits by itself, or never.
	 */
	private @Nullable ConnectionHolder bound() {
		// JPA binds the connection of its transaction without the mark; JDBC sets it, too
		return (TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.getResource(this.dataSource) instanceof ConnectionHolder holder
				&& (!holder.isSynchronizedWithTransaction() || this.begun.isSeen())) ? holder : null;
	}

	/**
	 * Refuse a request that would write inside a read-only transaction, before any SQL.
	 * @param operation the attempted operation, for the message
	 */
	public void requireWritable(String operation) {
		if (isActive() && TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			throw new ReadOnlyTransactionException(operation);
		}
	}

	/**
	 * Run a request that writes.
	 * @param <T> the type of the answer
	 * @param operation the attempted operation, for the message
	 * @param request the request
	 * @return the answer
	 */
	public <T> T write(String operation, Function<Session, T> request) {
		requireWritable(operation);
		if (isActive()) {
			this.joined.watch();
		}
		return execute(request);
	}

	/**
	 * Run a request.
	 * @param <T> the type of the answer
	 * @param request the request
	 * @return the answer
	 */
	public <T> T execute(Function<Session, T> request) {
		return (isActive()) ? join(request) : own(request);
	}

	/**
	 * Read rows.
	 * @param <T> the type of a row
	 * @param statement the statement
	 * @param values its parameters
	 * @param row reads a row
	 * @return the rows
	 */
	public <T> List<T> query(SqlStatement statement, SqlParameterSource values, RowMapper<T> row) {
		return execute((session) -> session.jdbc().query(statement, values, row));
	}

	/**
	 * Run a statement that returns what it changed.
	 * @param <T> the type of a row
	 * @param operation the attempted operation, for the message
	 * @param statement the statement
	 * @param values its parameters
	 * @param row reads a row
	 * @return the rows
	 */
	public <T> List<T> write(String operation, SqlStatement statement, SqlParameterSource values, RowMapper<T> row) {
		return write(operation, (session) -> session.jdbc().query(statement, values, row));
	}

	/**
	 * Run a statement that returns what it changed, to know whether there was anything.
	 * @param operation the attempted operation, for the message
	 * @param statement the statement
	 * @param values its parameters
	 * @return whether it changed a row
	 */
	public boolean change(String operation, SqlStatement statement, SqlParameterSource values) {
		return !write(operation, statement, values, (row, index) -> true).isEmpty();
	}

	/**
	 * Run an action once what was requested is committed: after the commit of the
	 * caller's transaction, or at once if there is none.
	 * @param action the action
	 */
	public void afterCommit(Runnable action) {
		if (isActive()) {
			this.joined.afterCommit(action);
		}
		else {
			action.run();
		}
	}

	private <T> T join(Function<Session, T> request) {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try {
			return request.apply(new Session(connection, this.jdbc, this.joined));
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	// Not through DataSourceUtils unless the thread holds a connection that is ours to
	// use: a transaction on another DataSource would keep the new one until it ends.
	private <T> T own(Function<Session, T> request) {
		Connection held = (isHeldAfterTheEnd()) ? DataSourceUtils.getConnection(this.dataSource) : null;
		Connection connection = null;
		try {
			connection = (held != null) ? this.connections.borrow(held) : this.connections.getConnection();
			return new Session(connection, this.jdbc.schema()).commit(request);
		}
		catch (SQLException ex) {
			throw new CannotGetJdbcConnectionException("Failed to obtain JDBC Connection", ex);
		}
		finally {
			JdbcUtils.closeConnection(connection);
			DataSourceUtils.releaseConnection(held, this.dataSource);
		}
	}

	/**
	 * Whether the thread still holds the connection of a transaction that has ended. That
	 * of a read-only one may lead to a replica.
	 */
	private boolean isHeldAfterTheEnd() {
		return bound() != null && (this.dataSource.getClass().getName().equals(PLAIN_POOL)
				|| !TransactionSynchronizationManager.isCurrentTransactionReadOnly());
	}

	/**
	 * Tells whether a JDBC transaction manager has begun a transaction on the bound
	 * connection, as such a manager would before taking part in it. Begins none itself.
	 */
	private static final class BegunTransaction extends DataSourceTransactionManager {

		BegunTransaction(DataSource dataSource) {
			super(dataSource);
		}

		boolean isSeen() {
			return isExistingTransaction(doGetTransaction());
		}

	}

}
