package dev.workhorse.internal.storeddata;

import java.util.List;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds event dedupe keys in the form in which earlier releases stored them. In a schema
 * that no earlier release has used, this class runs no SQL.
 */
public final class EarlierReleaseEventKeys {

	private static final SqlStatement FIND_EVENT_HOLDER = SqlStatement.load(EarlierReleaseEventKeys.class,
			"find-event-holder.sql");

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	public EarlierReleaseEventKeys(CallerTransaction transaction, KeyHasher hasher) {
		this.transaction = transaction;
		this.hasher = hasher;
	}

	/**
	 * Return the key with its times in UTC if an earlier release stored that form and no
	 * event owns the key as given. Otherwise return the given key.
	 */
	public EnqueueKey storedForm(EnqueueKey key) {
		EnqueueKey utc = ReceivedTimes.inUtc(key);
		return (!utc.equals(key) && isOwnedByEarlierEvent(utc) && findWhetherOwnersAreEarlier(key).isEmpty()) ? utc
				: key;
	}

	/**
	 * Return whether an event holds the key. An earlier release may have accepted a
	 * payload that is refused now, and its repeats are still answered.
	 */
	public boolean isHeld(EnqueueKey key) {
		return !findWhetherOwnersAreEarlier(key).isEmpty();
	}

	private boolean isOwnedByEarlierEvent(EnqueueKey key) {
		return this.hasher.mayHaveEarlierReleaseKeys() && findWhetherOwnersAreEarlier(key).contains(true);
	}

	private List<Boolean> findWhetherOwnersAreEarlier(EnqueueKey key) {
		MapSqlParameterSource values = new MapSqlParameterSource("key_hash",
				this.hasher.digest(KeySpace.EVENT, key).bytes());
		return this.transaction.query(FIND_EVENT_HOLDER, values, (row, index) -> row.getBoolean("older"));
	}

}
