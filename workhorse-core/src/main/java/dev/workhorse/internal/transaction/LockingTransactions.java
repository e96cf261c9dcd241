package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open transactions of a handler's thread in which a call to Workhorse may have
 * locked a job. Another thread can roll them back. A transaction is removed before it
 * completes, so that this never reaches a connection that has returned to its pool.
 */
public final class LockingTransactions {

	private static final Logger logger = LoggerFactory.getLogger(LockingTransactions.class);

	private static final ThreadLocal<@Nullable LockingTransactions> OF_THREAD = new ThreadLocal<>();

	private final Map<Transaction, Connection> connections = new HashMap<>();

	private LockingTransactions() {
	}

	/**
	 * Track the transactions of the current thread from now on.
	 */
	public static LockingTransactions trackCurrentThread() {
		LockingTransactions tracked = OF_THREAD.get();
		if (tracked == null) {
			tracked = new LockingTransactions();
			OF_THREAD.set(tracked);
		}
		return tracked;
	}

	static void add(Transaction transaction, Connection connection) {
		LockingTransactions tracked = OF_THREAD.get();
		if (tracked != null) {
			synchronized (tracked) {
				tracked.connections.put(transaction, connection);
			}
		}
	}

	static void remove(Transaction transaction) {
		LockingTransactions tracked = OF_THREAD.get();
		if (tracked != null) {
			synchronized (tracked) {
				tracked.connections.remove(transaction);
			}
		}
	}

	public synchronized boolean isEmpty() {
		return this.connections.isEmpty();
	}

	/**
	 * Roll the transactions back by breaking their connections, which the pool replaces.
	 */
	public synchronized void rollBack() {
		this.connections.values().forEach(LockingTransactions::abort);
		this.connections.clear();
	}

	private static void abort(Connection connection) {
		try {
			try {
				// PostgreSQL does not notice a closed connection during a statement.
				connection.unwrap(PGConnection.class).cancelQuery();
			}
			finally {
				connection.abort(Runnable::run);
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("Could not break the connection of a handler; it may be broken already", ex);
		}
	}

}
