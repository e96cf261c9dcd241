package dev.workhorse.internal.transaction;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs actions when the transaction in which they were added rolls back, completely or to
 * an earlier savepoint. Unlike {@link CallerTransaction#afterRollback}, it serves any
 * transaction manager, and an action does not count as a write of Workhorse. One thread
 * uses it.
 */
public final class RollbackWatch {

	/** Watches the thread's innermost transaction, if that has an action. */
	private @Nullable Watcher current;

	/**
	 * Add an action, unless the thread has no transaction.
	 */
	public void afterRollback(Runnable action) {
		if (!TransactionSynchronizationManager.isActualTransactionActive()
				|| !TransactionSynchronizationManager.isSynchronizationActive()) {
			return;
		}
		if (this.current == null) {
			this.current = new Watcher();
			TransactionSynchronizationManager.registerSynchronization(this.current);
		}
		this.current.actions.afterRollback(action);
	}

	private final class Watcher implements TransactionSynchronization {

		private final PendingActions actions = new PendingActions();

		@Override
		public void suspend() {
			RollbackWatch.this.current = null;
		}

		@Override
		public void resume() {
			RollbackWatch.this.current = this;
		}

		@Override
		public void savepoint(Object savepoint) {
			this.actions.savepoint(savepoint);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.actions.rollBackTo(savepoint);
		}

		// After a failed statement, PostgreSQL silently turns the commit into a rollback.
		@Override
		public void beforeCompletion() {
			if (BoundTransactions.cannotCommit()) {
				this.actions.complete(false);
			}
		}

		@Override
		public void afterCompletion(int status) {
			RollbackWatch.this.current = null;
			this.actions.complete(status == STATUS_COMMITTED);
		}

	}

}
