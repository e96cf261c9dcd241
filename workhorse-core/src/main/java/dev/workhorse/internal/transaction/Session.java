package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.workhorse.internal.sql.SchemaJdbc;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * One connection for the length of one request: the caller's, whose transaction is
 * joined, or one of our own, which commits after the request.
 */
public final class Session {

	private static final Logger logger = LoggerFactory.getLogger(Session.class);

	private static final String SAVEPOINT = "workhorse_request";

	private final Connection connection;

	private final SchemaJdbc jdbc;

	private final @Nullable JoinedTransactions joined;

	private @Nullable String mostWait;

	private boolean undoable;

	/**
	 * On a connection of our own, with auto-commit, which stays open until its owner
	 * closes it.
	 */
	Session(Connection connection, String schema) {
		this(connection, new SchemaJdbc(new SingleConnectionDataSource(connection, false), schema), null);
	}

	/**
	 * On the connection of the caller's transaction.
	 * @param connection the bound connection
	 * @param jdbc finds it
	 * @param joined remembers what concerns the transaction
	 */
	Session(Connection connection, SchemaJdbc jdbc, @Nullable JoinedTransactions joined) {
		this.connection = connection;
		this.jdbc = jdbc;
		this.joined = joined;
	}

	/**
	 * Runs statements on this connection.
	 * @return the schema on it
	 */
	public SchemaJdbc jdbc() {
		return this.jdbc;
	}

	/**
	 * Whether the request has a transaction of its own.
	 * @return whether it joined none
	 */
	public boolean isOwn() {
		return this.joined == null;
	}

	/**
	 * Bound the waits for locks in a transaction of the request's own. The statements do
	 * it themselves, which saves a round trip.
	 * @param limit the longest wait
	 */
	public void limitWaits(Duration limit) {
		this.mostWait = limit.toMillis() + "ms";
	}

	/**
	 * The longest wait for a lock, as PostgreSQL takes it.
	 * @return the time, {@code null} to leave it as it is
	 */
	public @Nullable String mostWait() {
		return this.mostWait;
	}

	/**
	 * Note that nobody else may be able to decide keys until the caller's transaction
	 * ends.
	 * @param keys the keys
	 */
	public void hold(Collection<?> keys) {
		if (this.joined != null) {
			this.joined.hold(keys);
		}
	}

	/**
	 * Whether a transaction may hold one of these keys that this thread has suspended.
	 * @param keys the keys
	 * @return whether a wait for them might never end
	 */
	public boolean isHeldBySuspended(Collection<?> keys) {
		return JoinedTransactions.isHeldBySuspended(keys);
	}

	/**
	 * Prepare for the lock on a job's run, which the request takes next and the caller's
	 * transaction keeps until it ends.
	 * @param jobId the job
	 * @throws IllegalStateException if this thread has suspended a transaction that has
	 * the lock, since the wait for it would never end
	 */
	public void prepareLock(UUID jobId) {
		List<UUID> run = List.of(jobId);
		if (isHeldBySuspended(run)) {
			throw new IllegalStateException(
					("An earlier step of job %s is in a transaction that this thread has suspended, "
							+ "which cannot end before this step; take this step in that transaction, or after its end")
						.formatted(jobId));
		}
		hold(run);
	}

	/**
	 * From here on, several statements belong together. A first statement that stands
	 * alone commits itself where auto-commit is on, which saves a round trip.
	 */
	public void begin() {
		try {
			if (isOwn() && this.connection.getAutoCommit()) {
				this.connection.setAutoCommit(false);
			}
		}
		catch (SQLException ex) {
			throw translate("begin", ex);
		}
	}

	/**
	 * Do something whole or not at all: when it fails, nothing of it remains, and what
	 * came before in the caller's transaction stays.
	 * @param <T> the type of the answer
	 * @param work what to do
	 * @return its answer
	 */
	public <T> T allOrNothing(Supplier<T> work) {
		begin();
		this.jdbc.template().execute("savepoint " + SAVEPOINT);
		this.undoable = true;
		try {
			T answer = work.get();
			this.jdbc.template().execute("release savepoint " + SAVEPOINT);
			return answer;
		}
		catch (RuntimeException ex) {
			try {
				undo();
			}
			catch (DataAccessException rollback) {
				ex.addSuppressed(rollback);
			}
			throw ex;
		}
		finally {
			this.undoable = false;
		}
	}

	/**
	 * Whether what is done now is undone if it fails, so that it needs no savepoint of
	 * its own. With one that is released, those who wait for its locks would wait for the
	 * whole transaction, even after a rollback to the savepoint around it.
	 * @return whether there is a savepoint to go back to
	 */
	public boolean isUndoable() {
		return this.undoable;
	}

	/**
	 * Take back what {@link #allOrNothing} has done so far, with the locks that it took.
	 */
	public void undo() {
		this.jdbc.template().execute("rollback to savepoint " + SAVEPOINT);
	}

	/**
	 * Run a request and commit it, or leave nothing of it.
	 */
	<T> T commit(Function<Session, T> request) {
		boolean committed = false;
		try {
			T answer = request.apply(this);
			if (!this.connection.getAutoCommit()) {
				this.connection.commit();
			}
			committed = true;
			return answer;
		}
		catch (SQLException ex) {
			throw translate("commit", ex);
		}
		finally {
			end(committed);
		}
	}

	private void end(boolean committed) {
		try {
			if (!this.connection.getAutoCommit()) {
				if (!committed) {
					this.connection.rollback();
				}
				this.connection.setAutoCommit(true);
			}
		}
		catch (SQLException ex) {
			// the connection is broken, which whoever used it has been told
			logger.debug("Could not end a transaction", ex);
		}
	}

	private RuntimeException translate(String task, SQLException ex) {
		RuntimeException translated = this.jdbc.template().getExceptionTranslator().translate(task, null, ex);
		return (translated != null) ? translated : new IllegalStateException(task, ex);
	}

}
