package dev.workhorse.test;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;

/**
 * Imitates independent transactions with savepoints on the connection of a test.
 * <p>
 * Savepoints nest, so a rollback also undoes what was committed inside it. An imitated
 * transaction that has not written yet therefore releases its savepoint when another one
 * needs the connection. If it has written, and later rolls back the commit of an inner
 * transaction, this is reported as a difference from a real worker.
 */
final class Savepoints {

	/**
	 * Counts the transactions and open savepoints of this session that have written.
	 * PostgreSQL holds one {@code transactionid} lock for each of them.
	 */
	private static final String COUNT_WRITERS = "select count(*) from pg_locks where pid = pg_backend_pid() and locktype = 'transactionid'";

	private final Connection connection;

	private final Consumer<String> differences;

	/** The imitated transactions that currently have a savepoint, the innermost first. */
	private final Deque<Transaction> open = new ArrayDeque<>();

	private final int writersOfTest;

	private final boolean checksConstraints;

	private int nestedCommits;

	Savepoints(Connection connection, Consumer<String> differences) throws SQLException {
		this.connection = connection;
		this.differences = differences;
		// Assign a transaction id to the test's transaction now, so that its lock is part
		// of the baseline count and is not mistaken for a job's write.
		execute("select pg_current_xact_id()");
		this.writersOfTest = count(COUNT_WRITERS);
		this.checksConstraints = count("select count(*) from pg_trigger where tgdeferrable") > 0
				&& testMeetsConstraints();
	}

	Connection connection() {
		return this.connection;
	}

	Transaction begin(boolean readOnly) {
		return new Transaction(readOnly);
	}

	private boolean testMeetsConstraints() {
		try {
			checkConstraints();
			return true;
		}
		catch (SQLException ex) {
			this.differences.accept(
					"Deferred constraints are not checked for jobs, because the test data already violates one; correct it: "
							+ ex.getMessage());
			return false;
		}
	}

	private void checkConstraints() throws SQLException {
		Savepoint deferred = this.connection.setSavepoint();
		try {
			execute("set constraints all immediate");
		}
		finally {
			// Roll back to restore the declared mode of the constraints, which no SQL
			// statement can do.
			this.connection.rollback(deferred);
			this.connection.releaseSavepoint(deferred);
		}
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
		}
	}

	private int count(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			rows.next();
			return rows.getInt(1);
		}
	}

	/**
	 * An imitated transaction of a job, backed by a savepoint.
	 */
	final class Transaction {

		private final boolean readOnly;

		/**
		 * The open savepoints of this transaction, each with the number of inner
		 * transactions that had committed when it was set.
		 */
		private final Map<Savepoint, Integer> savepoints = new HashMap<>();

		private @Nullable Savepoint start;

		private int writersBefore;

		private @Nullable SQLException aborted;

		private Transaction(boolean readOnly) {
			this.readOnly = readOnly;
		}

		/**
		 * Make the next statement on the connection a part of this transaction.
		 */
		void enter() throws SQLException {
			if (this.aborted != null) {
				throw this.aborted;
			}
			Transaction innermost = Savepoints.this.open.peek();
			if (innermost != null && innermost != this) {
				innermost.releaseUnlessWritten();
			}
			if (this.start == null) {
				this.writersBefore = (Savepoints.this.open.isEmpty()) ? Savepoints.this.writersOfTest
						: count(COUNT_WRITERS);
				this.start = track(connection().setSavepoint());
				Savepoints.this.open.push(this);
				if (this.readOnly) {
					execute("set transaction read only");
				}
			}
			else if (Savepoints.this.open.peek() != this) {
				Savepoints.this.differences.accept(
						"A job alternates between two transactions, which one connection cannot imitate; remove @Transactional from this test");
			}
		}

		/**
		 * Whether this transaction currently has no savepoint and is not aborted, so that
		 * there is nothing to commit or roll back.
		 */
		boolean isIdle() {
			return this.start == null && this.aborted == null;
		}

		private void releaseUnlessWritten() throws SQLException {
			if (this.savepoints.size() > 1) {
				// Keep our savepoint: releasing it would also release the application's
				// own savepoints, to which it may still roll back.
				return;
			}
			try {
				if (!hasWritten()) {
					release();
				}
			}
			catch (SQLException ex) {
				if (!PSQLState.IN_FAILED_SQL_TRANSACTION.getState().equals(ex.getSQLState())) {
					throw ex;
				}
				rollback();
				this.aborted = ex;
			}
		}

		private boolean hasWritten() throws SQLException {
			return count(COUNT_WRITERS) > this.writersBefore;
		}

		Savepoint track(Savepoint savepoint) {
			this.savepoints.put(savepoint, Savepoints.this.nestedCommits);
			return savepoint;
		}

		void commit() throws SQLException {
			if (isIdle()) {
				return;
			}
			try {
				enter();
				boolean nested = Savepoints.this.open.size() > 1;
				if (nested && hasWritten()) {
					Savepoints.this.nestedCommits++;
				}
				// Check deferred constraints only at the outermost commit. A nested check
				// would also see the unfinished work of the outer transaction.
				if (!nested && Savepoints.this.checksConstraints && !this.readOnly && hasWritten()) {
					checkConstraints();
				}
				release();
			}
			catch (SQLException ex) {
				rollback();
				// Do not throw for an aborted transaction, because PostgreSQL also turns
				// its commit into a silent rollback.
				if (!PSQLState.IN_FAILED_SQL_TRANSACTION.getState().equals(ex.getSQLState())) {
					throw ex;
				}
			}
		}

		void rollback() throws SQLException {
			if (this.start != null) {
				rollback(this.start);
				release();
			}
		}

		void rollback(Savepoint savepoint) throws SQLException {
			connection().rollback(savepoint);
			if (Savepoints.this.nestedCommits > this.savepoints.getOrDefault(savepoint, Integer.MAX_VALUE)) {
				Savepoints.this.differences.accept(
						"A job rolled back a transaction, and lost what an inner one (REQUIRES_NEW) had committed. A worker would keep that; remove @Transactional from this test");
			}
		}

		void release(Savepoint savepoint) throws SQLException {
			connection().releaseSavepoint(savepoint);
			this.savepoints.remove(savepoint);
		}

		private void release() throws SQLException {
			connection().releaseSavepoint(this.start);
			// PostgreSQL has also released all later savepoints, so forget the inner
			// transactions as well.
			while (this.start != null) {
				Transaction released = Savepoints.this.open.pop();
				released.start = null;
				released.savepoints.clear();
			}
		}

	}

}
