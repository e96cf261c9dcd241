package dev.workhorse.internal.transaction;

import java.sql.Connection;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.postgresql.core.TransactionState;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction whose manager lacks Workhorse's listener, found at the first call in it.
 * The thread's flags and callbacks may belong to another manager. They count only if no
 * other resource is bound to the thread, or if the connection confirms them.
 */
final class UnreportedTransaction extends Transaction {

	private final Runnable outcomeUnknown;

	private final boolean alone;

	private final boolean readOnly;

	private final boolean defaultIsolation;

	private UnreportedTransaction(BoundConnection connection, Runnable outcomeUnknown) {
		super(connection);
		this.outcomeUnknown = outcomeUnknown;
		this.alone = isOnlyTransaction(connection);
		this.readOnly = (this.alone) ? TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				: connection.use(Connection::isReadOnly);
		this.defaultIsolation = this.alone
				&& TransactionSynchronizationManager.getCurrentTransactionIsolationLevel() == null;
	}

	/**
	 * Find the transaction on a bound connection.
	 * @param outcomeUnknown called if calls join a transaction whose end cannot be seen
	 * @return {@code null} if the connection was merely used during a transaction on
	 * another resource, which binds it as well
	 */
	static @Nullable Transaction find(DataSource dataSource, BoundConnection connection, Runnable outcomeUnknown) {
		if (isMerelyUsed(dataSource, connection.holder())) {
			return null;
		}
		UnreportedTransaction transaction = new UnreportedTransaction(connection, outcomeUnknown);
		if (transaction.hasEnded()) {
			transaction.end(false);
		}
		else if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(transaction);
			ofThread().push(transaction);
		}
		else {
			outcomeUnknown.run();
		}
		return transaction;
	}

	private static boolean isMerelyUsed(Object key, Object resource) {
		// JPA binds the connection of its transaction without either mark
		return key instanceof DataSource dataSource && resource instanceof ConnectionHolder holder
				&& holder.isSynchronizedWithTransaction() && !new JdbcProbe(dataSource).seesTransaction();
	}

	private boolean hasEnded() {
		// Spring removes the synchronizations before it calls afterCompletion
		boolean afterCompletion = TransactionSynchronizationManager.isActualTransactionActive()
				&& !TransactionSynchronizationManager.isSynchronizationActive();
		return (afterCompletion) ? this.alone || !this.connection.hasWrites()
				: this.connection.use(Connection::getAutoCommit);
	}

	private static boolean isOnlyTransaction(BoundConnection connection) {
		long resources = TransactionSynchronizationManager.getResourceMap()
			.entrySet()
			.stream()
			.filter((bound) -> !isMerelyUsed(bound.getKey(), bound.getValue()))
			.count();
		// JPA binds its EntityManager, too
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
	boolean isConnectionFree() {
		return this.connection.is(TransactionState.IDLE)
				|| (this.alone && this.connection.is(TransactionState.OPEN) && !this.connection.hasWrites());
	}

	@Override
	public void afterCommit() {
		if (this.alone || this.connection.is(TransactionState.IDLE)) {
			end(true);
		}
	}

	@Override
	public void afterCompletion(int status) {
		try {
			if (isOpen() && status == STATUS_COMMITTED && this.alone) {
				// found during afterCommit, so nobody else will commit the calls
				beforeCompletion();
				this.connection.commitAfterEnd();
				end(true);
			}
			else if (!this.actions.isEmpty() && this.connection.is(TransactionState.OPEN)) {
				this.outcomeUnknown.run();
			}
		}
		finally {
			end(false);
			ofThread().remove(this);
		}
	}

	/**
	 * Reads the mark of a JDBC transaction, which only transaction managers can see.
	 */
	private static final class JdbcProbe extends DataSourceTransactionManager {

		JdbcProbe(DataSource dataSource) {
			super(dataSource);
		}

		boolean seesTransaction() {
			return isExistingTransaction(doGetTransaction());
		}

	}

}
