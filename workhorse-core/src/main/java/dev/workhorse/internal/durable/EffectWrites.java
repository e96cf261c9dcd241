package dev.workhorse.internal.durable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

import dev.workhorse.internal.sql.DriverState;
import dev.workhorse.internal.transaction.ConnectionHandles;
import dev.workhorse.internal.transaction.WritableConnection;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.TransactionState;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds out whether the work of an effect writes rows in the handler's transaction. It
 * asks the database only if the work asks Spring for that transaction's connection. So it
 * does not see code that already had the connection. Of JPA, it sees the entities that
 * the work saves or removes.
 */
final class EffectWrites implements ConnectionHandle {

	private final ConnectionHolder holder;

	private final ConnectionHandle originalHandle;

	private final WritableConnection watched;

	/**
	 * Whether a resource such as an entity manager may flush the handler's earlier
	 * changes during the work. Then only the writes between the request of the connection
	 * and its release count.
	 */
	private final boolean othersMayFlush;

	private final Runnable stopEntityWatch;

	private boolean hasWrittenEntity;

	private @Nullable Connection usedConnection;

	private @Nullable WrittenRows before;

	private boolean found;

	/**
	 * Start to watch a connection that is not in use.
	 */
	EffectWrites(WritableConnection watched) {
		this.holder = watched.holder();
		this.watched = watched;
		this.originalHandle = Objects.requireNonNull(this.holder.getConnectionHandle());
		this.othersMayFlush = !TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.allMatch(ConnectionHolder.class::isInstance);
		this.stopEntityWatch = watched.manager().entityWatch().apply(() -> this.hasWrittenEntity = true);
		ConnectionHandles.replace(this.holder, this);
	}

	void stopWatching() {
		this.stopEntityWatch.run();
		if (this.holder.getConnectionHandle() == this) {
			ConnectionHandles.replace(this.holder, this.originalHandle);
		}
	}

	boolean foundAny() {
		compareCounts();
		return this.found || (this.hasWrittenEntity && this.watched.isOnJobDatabase());
	}

	@Override
	public Connection getConnection() {
		Connection connection = this.originalHandle.getConnection();
		if (this.before == null && !this.found) {
			this.usedConnection = connection;
			this.before = count(connection);
		}
		return connection;
	}

	@Override
	public void releaseConnection(Connection connection) {
		if (this.othersMayFlush) {
			compareCounts();
		}
		this.originalHandle.releaseConnection(connection);
	}

	private void compareCounts() {
		WrittenRows earlier = this.before;
		this.before = null;
		if (earlier != null) {
			WrittenRows now = count(Objects.requireNonNull(this.usedConnection));
			this.found |= now != null && !now.tablesWrittenSince(earlier).isEmpty();
		}
	}

	// Returns null for a transaction that can no longer commit, or is on another
	// database.
	private @Nullable WrittenRows count(Connection connection) {
		try {
			return (connection.isClosed() || DriverState.hasTransactionState(connection, TransactionState.FAILED)
					|| !this.watched.leadsToJobDatabase().doInConnection(connection)) ? null
							: WrittenRows.count(connection);
		}
		catch (SQLException ex) {
			throw new DataAccessResourceFailureException("Could not count the rows that an effect has written", ex);
		}
	}

}
