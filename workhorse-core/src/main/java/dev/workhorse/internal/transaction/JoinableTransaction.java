package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One of Workhorse's own transactions that is bound to the thread, so that further calls
 * join it as they would join a caller's transaction. Unlike a transaction of a Spring
 * transaction manager, it uses {@link OwnConnections}, which sets the isolation level and
 * has spare connections for operators.
 */
final class JoinableTransaction extends Transaction {

	JoinableTransaction(Connection connection) {
		super(new BoundConnection(new ConnectionHolder(connection, true)));
	}

	/**
	 * Run work while this transaction is bound to the thread. The caller commits the
	 * connection afterwards, and then calls {@link #end}.
	 */
	<T> T runBoundTo(DataSource dataSource, Supplier<T> work) {
		// The thread can still have the connection of a transaction that has ended.
		Object earlier = TransactionSynchronizationManager.unbindResourceIfPossible(dataSource);
		TransactionSynchronizationManager.bindResource(dataSource, this.connection.holder());
		ofThread().push(this);
		try {
			return work.get();
		}
		finally {
			ofThread().remove(this);
			TransactionSynchronizationManager.unbindResource(dataSource);
			if (earlier != null) {
				TransactionSynchronizationManager.bindResource(dataSource, earlier);
			}
		}
	}

	@Override
	boolean isReadOnly() {
		return false;
	}

	@Override
	boolean hasDefaultIsolation() {
		return true;
	}

	@Override
	boolean isConnectionFree() {
		return false;
	}

}
