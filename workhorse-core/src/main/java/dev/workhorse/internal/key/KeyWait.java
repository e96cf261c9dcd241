package dev.workhorse.internal.key;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Supplier;

import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.internal.transaction.Session;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Bounds the wait for another transaction to decide about a key. In the caller's
 * transaction the statement then runs behind a savepoint, so that giving up leaves that
 * transaction usable; since this costs round trips, it is bounded there only on request,
 * or if the wait would never end.
 */
public final class KeyWait {

	/** The longest wait in a transaction of our own unless configured otherwise. */
	private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

	/** Enough to be given a lock that nobody holds. */
	private static final Duration AT_ONCE = Duration.ofMillis(100);

	private static final String LOCK_NOT_AVAILABLE = "55P03";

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
	 * Run a statement that may wait for keys.
	 * @param <T> the type of the answer
	 * @param session the connection
	 * @param keys the keys
	 * @param shown tells the keys as people may see them, for the message
	 * @param statement what to run; in a transaction of our own it bounds its waits by
	 * {@link Session#mostWait()}
	 * @return the answer
	 */
	public <T> T bounded(Session session, Collection<KeyDigest> keys, Supplier<String> shown, Supplier<T> statement) {
		if (keys.isEmpty()) {
			return statement.get();
		}
		boolean endless = session.isHeldBySuspended(keys);
		Duration limit = (this.limit == null && session.isOwn()) ? DEFAULT_LIMIT : this.limit;
		Duration most = (endless) ? AT_ONCE : limit;
		session.hold(keys);
		if (most == null) {
			return statement.get();
		}
		try {
			if (session.isOwn()) {
				session.limitWaits(most);
				return statement.get();
			}
			Supplier<T> limited = () -> withLockTimeout(session.jdbc().template(), most, statement);
			return (session.isUndoable()) ? limited.get() : session.allOrNothing(limited);
		}
		catch (DataAccessException ex) {
			if (ex.getRootCause() instanceof SQLException cause && LOCK_NOT_AVAILABLE.equals(cause.getSQLState())) {
				throw (endless) ? EnqueueKeyBusyException.suspended(shown.get())
						: new EnqueueKeyBusyException(shown.get(), most);
			}
			throw ex;
		}
	}

	private static <T> T withLockTimeout(JdbcTemplate jdbc, Duration most, Supplier<T> statement) {
		String before = Objects
			.requireNonNull(jdbc.queryForObject("select current_setting('lock_timeout')", String.class));
		setLockTimeout(jdbc, most.toMillis() + "ms");
		T answer = statement.get();
		setLockTimeout(jdbc, before);
		return answer;
	}

	private static void setLockTimeout(JdbcTemplate jdbc, String value) {
		jdbc.queryForObject("select set_config('lock_timeout', ?, true)", String.class, value);
	}

}
