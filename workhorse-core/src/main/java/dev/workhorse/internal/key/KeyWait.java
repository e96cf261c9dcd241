package dev.workhorse.internal.key;

import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;

import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.internal.transaction.Session;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;

/**
 * Limits how long a request waits for a key that another transaction has locked. In the
 * caller's transaction, a limit needs a savepoint, so that a timeout leaves the
 * transaction usable. That costs round trips, so the wait is limited there only if a
 * limit is configured, or if the thread could be waiting for a lock of its own suspended
 * transaction.
 */
public final class KeyWait {

	/**
	 * The default limit for a request that runs outside the caller's transaction.
	 */
	private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

	/**
	 * How long to wait for a key that was probably locked by a transaction that this same
	 * thread has suspended, and so cannot be released. The time is just long enough to
	 * take a lock that turns out to be free.
	 */
	private static final Duration SELF_DEADLOCK_WAIT = Duration.ofMillis(100);

	private final @Nullable Duration limit;

	/**
	 * Create a limit for waits.
	 * @param limit the longest wait; {@code null} for no limit in the caller's
	 * transaction, and 30 seconds outside it
	 */
	public KeyWait(@Nullable Duration limit) {
		this.limit = limit;
	}

	/**
	 * Return an instance with the given limit, or this instance if a limit is already
	 * configured.
	 */
	public KeyWait withDefault(Duration limit) {
		return (this.limit != null) ? this : new KeyWait(limit);
	}

	/**
	 * Run a statement that may wait for locked keys, and throw
	 * {@link EnqueueKeyBusyException} if it waits too long.
	 * @param <T> the type of the answer
	 * @param session the connection
	 * @param keys the keys
	 * @param keyDescription supplies the description of the keys for the message
	 * @param statement runs the statement; outside the caller's transaction, its SQL must
	 * apply {@link Session#lockTimeoutSetting()}
	 * @return the answer
	 */
	public <T> T runWithWaitLimit(Session session, Collection<KeyDigest> keys, Supplier<String> keyDescription,
			Supplier<T> statement) {
		if (keys.isEmpty()) {
			return statement.get();
		}
		Duration limit = (this.limit == null && session.usesOwnTransaction()) ? DEFAULT_LIMIT : this.limit;
		Duration selfDeadlockLimit = selfDeadlockLimit(session, keys, limit);
		Duration maxWait = (selfDeadlockLimit != null) ? selfDeadlockLimit : limit;
		session.recordLocks(keys);
		if (maxWait == null) {
			return statement.get();
		}
		try {
			if (session.usesOwnTransaction()) {
				session.setLockTimeout(maxWait);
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
	 * Return a shorter limit if this thread may be waiting for its own suspended
	 * transaction, otherwise {@code null}.
	 */
	private static @Nullable Duration selfDeadlockLimit(Session session, Collection<KeyDigest> keys,
			@Nullable Duration limit) {
		if (session.isLockedBySuspendedTransaction(keys)) {
			return SELF_DEADLOCK_WAIT;
		}
		boolean longer = limit == null || limit.compareTo(Session.SELF_DEADLOCK_TIMEOUT) > 0;
		return (longer && session.suspendedTransactionHasUnknownLocks()) ? Session.SELF_DEADLOCK_TIMEOUT : null;
	}

}
