package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueKey;
import dev.workhorse.JobOptions;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.SearchHit;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the jobs whose key is the text of a search, through the key index. A key is
 * hashed with its scope, which the text does not name, so this tries the scopes that
 * appear to be in use. An empty result therefore does not mean that no job has the key.
 */
public final class KeyLookup {

	private static final SqlStatement SAMPLE_KEY_SCOPES = SqlStatement.load(KeyLookup.class, "sample-key-scopes.sql");

	private static final SqlStatement FIND_JOBS_BY_KEY = SqlStatement.load(KeyLookup.class, "find-jobs-by-key.sql");

	private static final int KEYS_PER_SAMPLE = 1_000;

	private static final int MAX_SCOPES = 2_000;

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	public KeyLookup(CallerTransaction transaction, KeyHasher hasher) {
		this.transaction = transaction;
		this.hasher = hasher;
	}

	/**
	 * Return up to {@code max} jobs that have this key, newest first. Like a scan, it
	 * also finds a key that has expired, until the clean-up removes it.
	 */
	public List<SearchHit> find(String text, int max) {
		List<EnqueueKey> keys = new SearchText(Bounds.key("text", text), WordBounds.LOOSE).candidateKeys();
		List<byte[]> hashes = new ArrayList<>();
		for (Function<EnqueueKey, KeyDigest> hash : hashFunctionsOfScopes()) {
			keys.forEach((key) -> hashes.add(hash.apply(key).bytes()));
		}
		List<UUID> ids = this.transaction
			.queryMany(FIND_JOBS_BY_KEY, new MapSqlParameterSource("hashes", SqlArrays.of("bytea", hashes.toArray())),
					(row, index) -> row.getObject("id", UUID.class))
			.stream()
			.sorted(Comparator.reverseOrder())
			.limit(Bounds.page(max))
			.toList();
		return FoundHit.describe(this.transaction, ids, Map.of(), Map.of());
	}

	private List<Function<EnqueueKey, KeyDigest>> hashFunctionsOfScopes() {
		MapSqlParameterSource values = new MapSqlParameterSource("max_jobs", KEYS_PER_SAMPLE)
			.addValue("max_rows", MAX_SCOPES)
			.addValue("default_scope", EnqueueKey.DEFAULT_SCOPE)
			.addValue("default_queue", JobOptions.DEFAULT_QUEUE);
		return this.transaction.queryMany(SAMPLE_KEY_SCOPES, values, this::readHashFunction);
	}

	private Function<EnqueueKey, KeyDigest> readHashFunction(ResultSet row, int index) throws SQLException {
		String scope = row.getString("scope");
		if (scope != null) {
			return (key) -> this.hasher.digest(KeySpace.ENQUEUE, new EnqueueKey(scope, key.value()));
		}
		String type = row.getString("type");
		String queue = row.getString("queue");
		return (key) -> this.hasher.digestDedupeKey(type, queue, key);
	}

}
