package dev.workhorse.internal.transaction;

import java.sql.Connection;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.postgresql.core.TransactionState;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction whose manager lacks Workhorse's listener, and which is therefore
 * discovered at the first call inside it. The thread's transaction flags and callbacks
 * may belong to another manager. They are trusted only if no other resource is bound to
 * the thread, or if the connection's state confirms them.
 */
final class UnreportedTransaction extends Transaction {

	private final Runnable onUnknownOutcome;

	private final boolean onlyTransactionOfThread;

	private final boolean readOnly;

	private final boolean defaultIsolation;

	private UnreportedTransaction(BoundConnection connection, Runnable onUnknownOutcome) {
		super(connection);
		this.onUnknownOutcome = onUnknownOutcome;
		this.onlyTransactionOfThread = isOnlyTransaction(connection);
		this.readOnly = (this.onlyTransactionOfThread)
				? TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				: connection.use(Connection::isReadOnly);
		this.defaultIsolation = this.onlyTransactionOfThread
				&& TransactionSynchronizationManager.getCurrentTransactionIsolationLevel() == null;
	}

	/**
	 * Find the transaction on a bound connection.
	 * @param onUnknownOutcome called if calls join a transaction whose end cannot be seen
	 * @return the transaction, or {@code null} if the connection is bound only because it
	 * was used during a transaction on another resource
	 */
	static @Nullable Transaction find(DataSource dataSource, BoundConnection connection, Runnable onUnknownOutcome) {
		if (isBoundWithoutTransaction(dataSource, connection.holder())) {
			return null;
		}
		UnreportedTransaction transaction = new UnreportedTransaction(connection, onUnknownOutcome);
		if (transaction.hasEnded()) {
			transaction.end(false);
		}
		else if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(transaction);
			ofThread().push(transaction);
		}
		else {
			onUnknownOutcome.run();
		}
		return transaction;
	}

	static boolean isBoundWithoutTransaction(Object key, Object resource) {
		// A connection that Spring has bound only because it was used during a
		// transaction on another resource is marked as synchronized, but has no active
		// JDBC transaction. The connection of a JPA transaction is marked as neither.
		return key instanceof DataSource dataSource && resource instanceof ConnectionHolder holder
				&& holder.isSynchronizedWithTransaction() && !new JdbcTransactionDetector(dataSource).seesTransaction();
	}

	private boolean hasEnded() {
		// Spring clears the synchronizations before it calls afterCompletion, which
		// identifies that phase.
		boolean afterCompletion = TransactionSynchronizationManager.isActualTransactionActive()
				&& !TransactionSynchronizationManager.isSynchronizationActive();
		return (afterCompletion) ? this.onlyTransactionOfThread || !this.connection.hasWrites()
				: this.connection.use(Connection::getAutoCommit);
	}

	private static boolean isOnlyTransaction(BoundConnection connection) {
		long resources = TransactionSynchronizationManager.getResourceMap()
			.entrySet()
			.stream()
			.filter((bound) -> !isBoundWithoutTransaction(bound.getKey(), bound.getValue()))
			.count();
		// A JPA transaction binds two resources: its connection and its EntityManager.
		return TransactionSynchronizationManager.isActualTransactionActive()
				&& resources <= (connection.holder().isSynchronizedWithTransaction() ? 1 : 2);
	}

	@Override
	boolean isReadOnly() {
		return this.readOnly;
	}

	@Override
	boolean hasDefaultIsolation() {
		return this.defaultIsolation;
	}

	@Override
	boolean announcesCompletion() {
		return this.onlyTransactionOfThread;
	}

	@Override
	boolean isConnectionFree() {
		return this.connection.hasTransactionState(TransactionState.IDLE) || (this.onlyTransactionOfThread
				&& this.connection.hasTransactionState(TransactionState.OPEN) && !this.connection.hasWrites());
	}

	@Override
	public void afterCommit() {
		if (this.onlyTransactionOfThread || this.connection.hasTransactionState(TransactionState.IDLE)) {
			end(true);
		}
	}

	@Override
	public void afterCompletion(int status) {
		try {
			if (isOpen() && status == STATUS_COMMITTED && this.onlyTransactionOfThread) {
				// Workhorse first saw this transaction in an afterCommit callback, when
				// it had already committed. So nothing else will commit what Workhorse
				// has written since.
				beforeCompletion();
				this.connection.commitLateWrites();
				end(true);
			}
			else if (!this.actions.isEmpty() && this.connection.hasTransactionState(TransactionState.OPEN)) {
				this.onUnknownOutcome.run();
			}
		}
		finally {
			end(false);
			ofThread().remove(this);
		}
	}

	/**
	 * Checks whether a JDBC transaction is active on a {@code DataSource}. Spring exposes
	 * that flag only to subclasses of its transaction manager.
	 */
	private static final class JdbcTransactionDetector extends DataSourceTransactionManager {

		JdbcTransactionDetector(DataSource dataSource) {
			super(dataSource);
		}

		boolean seesTransaction() {
			return isExistingTransaction(doGetTransaction());
		}

	}

}
