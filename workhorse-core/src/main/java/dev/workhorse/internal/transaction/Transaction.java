package dev.workhorse.internal.transaction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.postgresql.core.TransactionState;

import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * A transaction of the application on one connection. Spring keeps the connection bound
 * until the last callback has returned, so this synchronization runs first and notes that
 * there is nothing to join any more.
 */
abstract class Transaction implements TransactionSynchronization, PriorityOrdered {

	private static final ThreadLocal<Deque<Transaction>> OF_THREAD = ThreadLocal.withInitial(ArrayDeque::new);

	final BoundConnection connection;

	final PendingActions actions = new PendingActions();

	/** The keys and jobs that calls may have locked. */
	final Set<Object> locks = new HashSet<>();

	private boolean open = true;

	Transaction(BoundConnection connection) {
		this.connection = connection;
	}

	/**
	 * The known transactions of this thread, including suspended ones, innermost first.
	 */
	static Deque<Transaction> ofThread() {
		Deque<Transaction> transactions = OF_THREAD.get();
		transactions.removeIf(Transaction::isGone);
		return transactions;
	}

	static @Nullable Transaction on(BoundConnection connection) {
		return ofThread().stream().filter((known) -> known.connection.equals(connection)).findFirst().orElse(null);
	}

	abstract boolean isReadOnly();

	/** Whether the connection is known to have the isolation level of its pool. */
	abstract boolean hasDefaultIsolation();

	/** Whether it is safe to commit on the connection, now that calls no longer join. */
	abstract boolean isConnectionFree();

	boolean isRollbackOnly() {
		return this.connection.holder().isRollbackOnly();
	}

	/** Send pending changes to the database, if the manager keeps any. */
	void flushChanges() {
	}

	/** Whether the manager has cleaned up without a last callback. */
	boolean isGone() {
		return false;
	}

	final boolean isOpen() {
		return this.open;
	}

	final void end(boolean committed) {
		this.open = false;
		this.locks.clear();
		this.actions.complete(committed);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void savepoint(Object savepoint) {
		this.actions.savepoint(savepoint);
	}

	@Override
	public void savepointRollback(Object savepoint) {
		this.actions.rollBackTo(savepoint);
	}

	@Override
	public void beforeCompletion() {
		// after a failed statement, PostgreSQL answers a commit with a silent rollback
		if (!this.actions.isEmpty() && this.connection.is(TransactionState.FAILED)) {
			this.actions.complete(false);
		}
	}

}
