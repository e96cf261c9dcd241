package dev.workhorse.internal.key;

import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;

import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.internal.transaction.Session;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;

/**
 * Bounds the wait for another transaction to decide about a key. In the caller's
 * transaction the statement then runs behind a savepoint, so that giving up leaves that
 * transaction usable; since this costs round trips, it is bounded there only on request,
 * or if the wait would never end.
 */
public final class KeyWait {

	/** The longest wait in a transaction of our own unless configured otherwise. */
	private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

	/** Long enough to take a free lock. */
	private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);

	private final @Nullable Duration limit;

	/**
	 * Create the bound.
	 * @param limit the longest wait, {@code null} for 30 seconds in a transaction of our
	 * own and no limit in the caller's
	 */
	public KeyWait(@Nullable Duration limit) {
		this.limit = limit;
	}

	/**
	 * Return a bound with the given limit, unless one is configured.
	 */
	public KeyWait withDefault(Duration limit) {
		return (this.limit != null) ? this : new KeyWait(limit);
	}

	/**
	 * Run a statement that may wait for keys.
	 * @param <T> the type of the answer
	 * @param session the connection
	 * @param keys the keys
	 * @param shown supplies the previews of the keys for the message
	 * @param statement what to run; in a transaction of our own it bounds its waits by
	 * {@link Session#maxWait()}
	 * @return the answer
	 */
	public <T> T bounded(Session session, Collection<KeyDigest> keys, Supplier<String> keyDescription,
			Supplier<T> statement) {
		if (keys.isEmpty()) {
			return statement.get();
		}
		Duration limit = (this.limit == null && session.isOwn()) ? DEFAULT_LIMIT : this.limit;
		Duration selfDeadlockLimit = selfDeadlockLimit(session, keys, limit);
		Duration maxWait = (selfDeadlockLimit != null) ? selfDeadlockLimit : limit;
		session.hold(keys);
		if (maxWait == null) {
			return statement.get();
		}
		try {
			if (session.isOwn()) {
				session.limitWaits(maxWait);
				return statement.get();
			}
			return session.withLockTimeout(maxWait, statement);
		}
		catch (DataAccessException ex) {
			if (Session.isLockTimeout(ex)) {
				throw (selfDeadlockLimit != null) ? EnqueueKeyBusyException.suspended(keyDescription.get())
						: new EnqueueKeyBusyException(keyDescription.get(), maxWait);
			}
			throw ex;
		}
	}

	/**
	 * The limit that applies instead if the thread may be waiting for itself.
	 */
	private static @Nullable Duration selfDeadlockLimit(Session session, Collection<KeyDigest> keys,
			@Nullable Duration limit) {
		if (session.isHeldBySuspended(keys)) {
			return SHORTEST_WAIT;
		}
		boolean longer = limit == null || limit.compareTo(Session.MAX_WAIT_WHILE_SUSPENDED) > 0;
		return (longer && session.isAnyRowHeldBySuspended()) ? Session.MAX_WAIT_WHILE_SUSPENDED : null;
	}

}
