package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Those of some concurrency keys that have limits of their own in a queue. No change of
 * the queue's limits per key reaches such a limit.
 *
 * @param withAnyLimit the keys that have a concurrency, a rate or both
 * @param withConcurrency the keys that have a concurrency
 */
record KeysWithOwnLimits(Set<String> withAnyLimit, Set<String> withConcurrency) {

	private static final SqlStatement FIND_OWN_LIMITS = SqlStatement.load(KeysWithOwnLimits.class,
			"find-own-limits.sql");

	static KeysWithOwnLimits find(CallerTransaction transaction, String queue, List<String> keys, Instant now) {
		if (keys.isEmpty()) {
			return new KeysWithOwnLimits(Set.of(), Set.of());
		}
		MapSqlParameterSource values = new MapSqlParameterSource("queue", queue).addValue("keys", SqlArrays.text(keys))
			.addValue("now", SqlValues.utc(now));
		List<LimitedKey> found = transaction.queryMany(FIND_OWN_LIMITS, values,
				(row, index) -> new LimitedKey(row.getString("key"), row.getObject("concurrency") != null));
		return new KeysWithOwnLimits(found.stream().map(LimitedKey::key).collect(Collectors.toSet()),
				found.stream().filter(LimitedKey::hasConcurrency).map(LimitedKey::key).collect(Collectors.toSet()));
	}

	private record LimitedKey(String key, boolean hasConcurrency) {
	}

}
