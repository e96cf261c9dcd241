package dev.workhorse.internal.transaction;

import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tells transactions of the current thread that have ended from those that go on. Until
 * the last callback has returned, Spring keeps both bound in the same way, but nobody
 * commits what joins an ended one. Added to a transaction manager, it knows the end from
 * the first callback after the commit on.
 */
public final class EndedTransactions implements TransactionExecutionListener {

	/**
	 * Whether a transaction has ended.
	 * @param holder holds its connection
	 */
	static boolean contain(ConnectionHolder holder) {
		// Spring takes the synchronizations away before it calls afterCompletion
		return !TransactionSynchronizationManager.isSynchronizationActive()
				|| TransactionSynchronizationManager.hasResource(holder);
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		watch(transaction);
	}

	@Override
	public void beforeRollback(TransactionExecution transaction) {
		watch(transaction);
	}

	// Not yet: JPA flushes during the commit, and entity listeners may enqueue jobs.
	private static void watch(TransactionExecution transaction) {
		ConnectionHolder holder = holder(transaction);
		if (holder != null && TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new End(holder));
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
		forget(transaction);
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
		forget(transaction);
	}

	private static void forget(TransactionExecution transaction) {
		ConnectionHolder holder = holder(transaction);
		if (holder != null) {
			TransactionSynchronizationManager.unbindResourceIfPossible(holder);
		}
	}

	private static @Nullable ConnectionHolder holder(TransactionExecution transaction) {
		return (transaction.isNewTransaction() && transaction instanceof DefaultTransactionStatus status
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder())
						? jdbc.getConnectionHolder() : null;
	}

	/**
	 * The first callback after the end.
	 */
	private record End(ConnectionHolder holder) implements TransactionSynchronization {

		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void afterCommit() {
			mark();
		}

		@Override
		public void afterCompletion(int status) {
			mark();
		}

		private void mark() {
			if (!TransactionSynchronizationManager.hasResource(this.holder)) {
				TransactionSynchronizationManager.bindResource(this.holder, true);
			}
		}

	}

}
