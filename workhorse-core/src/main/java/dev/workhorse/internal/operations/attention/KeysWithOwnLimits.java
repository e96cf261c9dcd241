package dev.workhorse.internal.operations.attention;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Those of some concurrency keys that have limits of their own in a queue. No change of
 * the queue's limits per key reaches such a limit.
 *
 * @param byKey the keys that have a concurrency, a rate or both, each with its
 * concurrency if it has one
 */
record KeysWithOwnLimits(Map<String, OptionalInt> byKey) {

	private static final SqlStatement FIND_OWN_LIMITS = SqlStatement.load(KeysWithOwnLimits.class,
			"find-own-limits.sql");

	static KeysWithOwnLimits find(CallerTransaction transaction, String queue, List<String> keys, Instant now) {
		if (keys.isEmpty()) {
			return new KeysWithOwnLimits(Map.of());
		}
		MapSqlParameterSource values = new MapSqlParameterSource("queue", queue).addValue("keys", SqlArrays.text(keys))
			.addValue("now", SqlValues.utc(now));
		return new KeysWithOwnLimits(transaction.queryMany(FIND_OWN_LIMITS, values, KeysWithOwnLimits::read)
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
	}

	private static Map.Entry<String, OptionalInt> read(ResultSet row, int index) throws SQLException {
		Integer concurrency = row.getObject("concurrency", Integer.class);
		return Map.entry(row.getString("key"),
				(concurrency != null) ? OptionalInt.of(concurrency) : OptionalInt.empty());
	}

	boolean includes(Share key) {
		return this.byKey.containsKey(key.name());
	}

	OptionalInt concurrencyOf(Share key) {
		return this.byKey.getOrDefault(key.name(), OptionalInt.empty());
	}

	/**
	 * Whether the keys' own concurrencies together leave some of a queue's slots free.
	 */
	boolean leaveSlotsFree(List<Share> keys, int slots) {
		return keys.stream().mapToLong((key) -> concurrencyOf(key).orElse(slots)).sum() < slots;
	}

}
