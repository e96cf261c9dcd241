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
	private static final String COUNT_WRITING_TRANSACTIONS = "select count(*) from pg_locks where pid = pg_backend_pid() and locktype = 'transactionid'";

	private final Connection connection;

	private final Consumer<String> workerDifferenceListener;

	/**
	 * The jobs' transactions that are currently open as savepoints inside the test's
	 * transaction, the innermost first.
	 */
	private final Deque<Transaction> openTransactions = new ArrayDeque<>();

	private final int initialWritingTransactionCount;

	private final boolean checksDeferredConstraints;

	/** How many imitated transactions have written and committed inside another one. */
	private int nestedWritingCommitCount;

	Savepoints(Connection connection, Consumer<String> workerDifferenceListener) throws SQLException {
		this.connection = connection;
		this.workerDifferenceListener = workerDifferenceListener;
		// This class detects a job's writes by counting the session's transaction id
		// locks. Assign an id to the test's own transaction before the first count, so
		// that its lock is not later mistaken for a job's write.
		execute("select pg_current_xact_id()");
		this.initialWritingTransactionCount = count(COUNT_WRITING_TRANSACTIONS);
		this.checksDeferredConstraints = count("select count(*) from pg_trigger where tgdeferrable") > 0
				&& testDataSatisfiesConstraints();
	}

	Connection connection() {
		return this.connection;
	}

	Transaction begin(boolean readOnly) {
		return new Transaction(readOnly);
	}

	private boolean testDataSatisfiesConstraints() {
		try {
			checkConstraints();
			return true;
		}
		catch (SQLException ex) {
			this.workerDifferenceListener.accept(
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
			// Undo "set constraints all immediate" by rolling back to the savepoint. No
			// other statement resets each constraint to the mode (deferred or immediate)
			// that it was declared with.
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
	 * An imitated transaction. To the job it looks like a real one, but it is a savepoint
	 * inside the test's transaction.
	 */
	final class Transaction {

		private final boolean readOnly;

		/**
		 * The open savepoints of this transaction, each with the value of
		 * {@code nestedWritingCommitCount} when it was set. If the count has grown since,
		 * a rollback to the savepoint undoes the commit of an inner transaction.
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
			Transaction innermost = Savepoints.this.openTransactions.peek();
			if (innermost != null && innermost != this) {
				innermost.releaseUnlessWritten();
			}
			if (this.start == null) {
				this.writersBefore = (Savepoints.this.openTransactions.isEmpty())
						? Savepoints.this.initialWritingTransactionCount : count(COUNT_WRITING_TRANSACTIONS);
				this.start = track(connection().setSavepoint());
				Savepoints.this.openTransactions.push(this);
				if (this.readOnly) {
					execute("set transaction read only");
				}
			}
			else if (Savepoints.this.openTransactions.peek() != this) {
				Savepoints.this.workerDifferenceListener.accept(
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
				// Keep the savepoint that began this imitated transaction. Releasing it
				// would also release the savepoints that the application has set since,
				// and the application may still roll back to those.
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
			return count(COUNT_WRITING_TRANSACTIONS) > this.writersBefore;
		}

		Savepoint track(Savepoint savepoint) {
			this.savepoints.put(savepoint, Savepoints.this.nestedWritingCommitCount);
			return savepoint;
		}

		void commit() throws SQLException {
			if (isIdle()) {
				return;
			}
			try {
				enter();
				boolean nested = Savepoints.this.openTransactions.size() > 1;
				if (nested && hasWritten()) {
					Savepoints.this.nestedWritingCommitCount++;
				}
				// Check deferred constraints only at the outermost commit. A nested check
				// would also see the unfinished work of the outer transaction.
				if (!nested && Savepoints.this.checksDeferredConstraints && !this.readOnly && hasWritten()) {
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
			if (Savepoints.this.nestedWritingCommitCount > this.savepoints.getOrDefault(savepoint, Integer.MAX_VALUE)) {
				Savepoints.this.workerDifferenceListener.accept(
						"A job rolled back a transaction, and lost what an inner one (REQUIRES_NEW) had committed. A worker would keep that; remove @Transactional from this test");
			}
		}

		void release(Savepoint savepoint) throws SQLException {
			connection().releaseSavepoint(savepoint);
			this.savepoints.remove(savepoint);
		}

		private void release() throws SQLException {
			connection().releaseSavepoint(this.start);
			// Releasing a savepoint also releases all later ones, so mark the imitated
			// transactions that are nested in this one as released too.
			while (this.start != null) {
				Transaction released = Savepoints.this.openTransactions.pop();
				released.start = null;
				released.savepoints.clear();
			}
		}

	}

}
