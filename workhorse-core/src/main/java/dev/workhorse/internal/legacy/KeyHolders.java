package dev.workhorse.internal.legacy;

import java.time.Duration;
import java.util.List;

import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the payload that is stored under a key. Only requests that an earlier release
 * treated differently need this.
 */
public final class KeyHolders {

	private static final SqlStatement FIND_JOB_PAYLOAD = SqlStatement.load(KeyHolders.class, "find-job-payload.sql");

	private static final SqlStatement FIND_EVENT_PAYLOAD = SqlStatement.load(KeyHolders.class,
			"find-event-payload.sql");

	private final CallerTransaction transaction;

	public KeyHolders(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public @Nullable String jobPayload(KeyDigest key) {
		return find(FIND_JOB_PAYLOAD, new MapSqlParameterSource("key_hash", key.bytes()));
	}

	public @Nullable String eventPayload(KeyDigest key, Duration retention) {
		return find(FIND_EVENT_PAYLOAD,
				new MapSqlParameterSource("key_hash", key.bytes()).addValue("retention_ms", retention.toMillis()));
	}

	private @Nullable String find(SqlStatement statement, MapSqlParameterSource values) {
		List<String> payloads = this.transaction.query(statement, values, (row, index) -> row.getString("payload"));
		return (!payloads.isEmpty()) ? payloads.get(0) : null;
	}

}
