package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Matches the jobs of one step against a text. A job also matches through the jobs that
 * it stems from, so finding a family takes no index and no second pass.
 */
final class TextMatcher {

	private static final SqlStatement FIND_ORIGINS = SqlStatement.load(TextMatcher.class, "find-origins.sql");

	private static final SqlStatement MATCH_JOBS = SqlStatement.load(TextMatcher.class, "match-jobs.sql");

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	private final SearchText text;

	private final Map<KeyPlace, List<byte[]>> hashes = new HashMap<>();

	TextMatcher(CallerTransaction transaction, KeyHasher hasher, SearchText text) {
		this.transaction = transaction;
		this.hasher = hasher;
		this.text = text;
	}

	/**
	 * Find the matches among some jobs.
	 * @param ids the jobs
	 * @return where the text was found, by job; may include their origins
	 */
	Map<UUID, String> match(List<UUID> ids) {
		Map<UUID, List<Link>> offspring = this.transaction
			.query(FIND_ORIGINS, new MapSqlParameterSource("ids", SqlArrays.uuid(ids)), Link::read)
			.stream()
			.collect(Collectors.groupingBy(Link::originId));
		Set<UUID> all = new LinkedHashSet<>(ids);
		all.addAll(offspring.keySet());
		Map<UUID, String> matches = directMatches(all);
		Deque<UUID> open = new ArrayDeque<>(matches.keySet());
		while (!open.isEmpty()) {
			for (Link link : offspring.getOrDefault(open.remove(), List.of())) {
				if (matches.putIfAbsent(link.id(), (link.isChild()) ? "parent" : "emitter") == null) {
					open.add(link.id());
				}
			}
		}
		return matches;
	}

	private Map<UUID, String> directMatches(Set<UUID> ids) {
		// The first hash may load the key secret, which needs a connection of its own.
		this.hasher.digest(KeySpace.ENQUEUE, this.text.asKey(EnqueueKey.DEFAULT_SCOPE));
		MapSqlParameterSource values = this.text.values().addValue("ids", SqlArrays.uuid(ids));
		return this.transaction.execute((session) -> session.jdbc().extract(MATCH_JOBS, values, (rows) -> {
			Map<UUID, String> matches = new HashMap<>();
			while (rows.next()) {
				String place = placeOfMatch(rows);
				if (place != null) {
					matches.put(rows.getObject("id", UUID.class), place);
				}
			}
			return matches;
		}));
	}

	private @Nullable String placeOfMatch(ResultSet row) throws SQLException {
		if (row.getBoolean("id_matches")) {
			return "id";
		}
		if (row.getBoolean("event_matches")) {
			return "event";
		}
		if (row.getBoolean("digest_matches") || holdsKey(row)) {
			return "key";
		}
		if (SqlValues.texts(row, "tags").stream().anyMatch(this.text::isIn)) {
			return "tag";
		}
		return (this.text.isIn(row.getString("concurrency_key"))) ? "concurrency-key"
				: this.text.pathIn(row.getString("payload"));
	}

	private boolean holdsKey(ResultSet row) throws SQLException {
		byte[] held = row.getBytes("key_hash");
		KeyPlace place = new KeyPlace(Objects.requireNonNullElse(row.getString("key_scope"), EnqueueKey.DEFAULT_SCOPE),
				row.getString("type"), row.getString("queue"));
		return held != null && this.hashes.computeIfAbsent(place, this::hash)
			.stream()
			.anyMatch((hash) -> Arrays.equals(hash, held));
	}

	private List<byte[]> hash(KeyPlace place) {
		EnqueueKey key = this.text.asKey(place.scope());
		return List.of(this.hasher.digest(KeySpace.ENQUEUE, key).bytes(),
				this.hasher.dedupe(place.type(), place.queue(), key).bytes());
	}

	private record KeyPlace(String scope, String type, String queue) {
	}

	private record Link(UUID id, UUID originId, boolean isChild) {
		static Link read(ResultSet row, int index) throws SQLException {
			return new Link(row.getObject("id", UUID.class), row.getObject("origin_id", UUID.class),
					row.getBoolean("is_child"));
		}
	}

}
