package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps what it knows of the callers' transactions that requests have joined: the keys
 * that they may decide, and what may only happen once they have committed, wake-ups and
 * counts. What was put off since a savepoint is forgotten when a transaction is rolled
 * back to it.
 */
final class JoinedTransactions {

	private static final ThreadLocal<Set<Joined>> SUSPENDED = ThreadLocal.withInitial(HashSet::new);

	private final DataSource dataSource;

	JoinedTransactions(DataSource dataSource) {
		this.dataSource = dataSource;
	}

	/**
	 * See to the end of the current transaction, in which something is written.
	 */
	void watch() {
		current();
	}

	/**
	 * Run an action after the commit of the current transaction.
	 * @param action the action
	 */
	void afterCommit(Runnable action) {
		current().actions.add(action);
	}

	/**
	 * Note that nobody else may be able to decide keys until the current transaction
	 * ends.
	 * @param keys the keys
	 */
	void hold(Collection<?> keys) {
		current().keys.addAll(keys);
	}

	/**
	 * Whether a transaction may hold one of these keys that this thread has suspended,
	 * and that cannot end while the thread waits for it.
	 * @param keys the keys
	 */
	static boolean isHeldBySuspended(Collection<?> keys) {
		return SUSPENDED.get().stream().anyMatch((joined) -> !Collections.disjoint(joined.keys, keys));
	}

	private Joined current() {
		Joined joined = (Joined) TransactionSynchronizationManager.getResource(this);
		if (joined == null) {
			joined = new Joined();
			TransactionSynchronizationManager.bindResource(this, joined);
			TransactionSynchronizationManager.registerSynchronization(joined);
		}
		return joined;
	}

	private final class Joined implements TransactionSynchronization {

		private final List<Runnable> actions = new ArrayList<>();

		/** How many actions there were at each savepoint. */
		private final Map<Object, Integer> savepoints = new HashMap<>();

		private final Set<Object> keys = new HashSet<>();

		private boolean committed;

		@Override
		public void suspend() {
			if (!this.committed) {
				TransactionSynchronizationManager.unbindResource(JoinedTransactions.this);
				SUSPENDED.get().add(this);
			}
		}

		@Override
		public void resume() {
			if (!this.committed) {
				SUSPENDED.get().remove(this);
				TransactionSynchronizationManager.bindResource(JoinedTransactions.this, this);
			}
		}

		@Override
		public void savepoint(Object savepoint) {
			this.savepoints.put(savepoint, this.actions.size());
		}

		@Override
		public void savepointRollback(Object savepoint) {
			// one older than the first action of this transaction is not known
			int keep = this.savepoints.getOrDefault(savepoint, 0);
			this.actions.subList(keep, this.actions.size()).clear();
		}

		@Override
		public void afterCommit() {
			this.committed = true;
			// what an action requests in turn belongs to another transaction
			TransactionSynchronizationManager.unbindResource(JoinedTransactions.this);
			this.actions.forEach(Runnable::run);
		}

		/**
		 * Not told of the commit is who came after it, to a transaction manager without
		 * {@link EndedTransactions}: nobody but us would commit the request.
		 */
		@Override
		public void afterCompletion(int status) {
			if (!this.committed) {
				TransactionSynchronizationManager.unbindResourceIfPossible(JoinedTransactions.this);
				if (status == STATUS_COMMITTED) {
					commit();
					this.actions.forEach(Runnable::run);
				}
			}
		}

		private void commit() {
			Connection connection = DataSourceUtils.getConnection(JoinedTransactions.this.dataSource);
			try {
				if (!connection.getAutoCommit()) {
					connection.commit();
				}
			}
			catch (SQLException ex) {
				throw new TransactionSystemException("Requests made after a commit are lost", ex);
			}
			finally {
				DataSourceUtils.releaseConnection(connection, JoinedTransactions.this.dataSource);
			}
		}

	}

}
