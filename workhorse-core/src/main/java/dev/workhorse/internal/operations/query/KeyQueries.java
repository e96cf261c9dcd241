package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import dev.workhorse.EnqueueKey;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.KeyMode;
import dev.workhorse.NonReplaceableReason;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.key.StoredKeyModes;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Queries;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.KeyExplanation;
import dev.workhorse.operations.KeyExplanation.Forecast;
import dev.workhorse.operations.KeyExplanation.Holder;
import dev.workhorse.operations.LiveKey;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lets operators look up which job owns a key, and what the next request with that key
 * would do.
 */
public final class KeyQueries {

	private static final SqlStatement EXPLAIN_KEY = SqlStatement.load(KeyQueries.class, "explain-key.sql");

	private static final SqlStatement FIND_KEY_HOLDERS = SqlStatement.load(KeyQueries.class, "find-key-holders.sql");

	private static final SqlStatement FIND_KEYS = SqlStatement.load(KeyQueries.class, "find-keys.sql");

	private static final Pattern DIGEST_PREFIX_PATTERN = Pattern.compile("[0-9a-f]{12,64}");

	/**
	 * The predicted outcome of a request whose key no job owns: it is accepted, whatever
	 * its content.
	 */
	private static final Forecast FREE_KEY_FORECAST = new Forecast(EnqueueOutcome.ACCEPTED.label(),
			EnqueueOutcome.ACCEPTED.label());

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	public KeyQueries(CallerTransaction transaction, KeyHasher hasher) {
		this.transaction = transaction;
		this.hasher = hasher;
	}

	public KeyExplanation explain(EnqueueKey key) {
		KeyDigest digest = this.hasher.digest(KeySpace.ENQUEUE, key);
		return this.transaction
			.query(EXPLAIN_KEY, new MapSqlParameterSource("key_hash", digest.bytes()),
					(row, index) -> explain(key, digest,
							new KeyOwnerState(readHolder(row), row.getBoolean("unstarted"), row.getBoolean("erased"),
									row.getBoolean("follow_up"))))
			.stream()
			.findFirst()
			.orElseGet(() -> explain(key, digest, null));
	}

	private static KeyExplanation explain(EnqueueKey key, KeyDigest digest, @Nullable KeyOwnerState owner) {
		Map<KeyMode, Forecast> forecasts = new EnumMap<>(KeyMode.class);
		for (KeyMode mode : KeyMode.values()) {
			forecasts.put(mode, (owner != null) ? forecastEnqueueOutcome(mode, owner) : FREE_KEY_FORECAST);
		}
		return new KeyExplanation(key.scope(), key.preview(), digest.text(), (owner != null) ? owner.holder() : null,
				forecasts);
	}

	/**
	 * Read the job that owns a key, such as an idempotency key.
	 */
	private static Holder readHolder(ResultSet row) throws SQLException {
		return new Holder(row.getObject("id", UUID.class), row.getString("key_mode"),
				JobState.of(row.getString("state")), SqlValues.instant(row, "created_at"),
				SqlValues.instant(row, "key_expires_at"), row.getBoolean("live"));
	}

	private static Forecast forecastEnqueueOutcome(KeyMode mode, KeyOwnerState owner) {
		boolean sameMode = mode.label().equals(owner.holder().mode())
				|| (mode == KeyMode.IDEMPOTENCY && StoredKeyModes.WHILE_UNFINISHED.equals(owner.holder().mode()));
		boolean pending = sameMode && mode == KeyMode.DEBOUNCE && owner.unstarted();
		if (!owner.holder().live() && !pending) {
			return FREE_KEY_FORECAST;
		}
		if (!sameMode) {
			return new Forecast("conflict", "conflict");
		}
		if (mode == KeyMode.DEBOUNCE) {
			String answer = debounceOutcome(owner);
			return new Forecast(answer, answer);
		}
		String repeat = ((mode == KeyMode.THROTTLE) ? EnqueueOutcome.COALESCED : EnqueueOutcome.REPLAYED).label();
		// A job whose data was erased has no payload left to compare, so no request can
		// conflict with it.
		return new Forecast(repeat, (owner.erased()) ? repeat : "conflict");
	}

	private static String debounceOutcome(KeyOwnerState owner) {
		if (owner.unstarted()) {
			return (owner.followUp() || owner.holder().live()) ? EnqueueOutcome.REPLACED.label()
					: nonReplaceableOutcomeLabel(NonReplaceableReason.WINDOW_ELAPSED_PENDING);
		}
		return (owner.followUp() && !owner.erased()) ? EnqueueOutcome.ACCEPTED.label()
				: nonReplaceableOutcomeLabel(NonReplaceableReason.NOT_PENDING);
	}

	private static String nonReplaceableOutcomeLabel(NonReplaceableReason reason) {
		return EnqueueOutcome.NON_REPLACEABLE.label() + "/" + reason.label();
	}

	/**
	 * Find the jobs that own a key. The key is looked up in two ways: as an idempotency,
	 * debounce or throttle key in the given scope, and as a dedupe key of the given job
	 * type in each of the queues.
	 * @param withFinished whether to include a job that has ended, if it held its key
	 * only while it was unfinished
	 */
	public List<LiveKey> find(String scopeOrType, String key, Collection<String> queues, boolean withFinished) {
		EnqueueKey scoped = new EnqueueKey(scopeOrType, key);
		List<byte[]> hashes = new ArrayList<>();
		hashes.add(this.hasher.digest(KeySpace.ENQUEUE, scoped).bytes());
		queues.forEach((queue) -> hashes.add(this.hasher.digestDedupeKey(scopeOrType, queue, scoped).bytes()));
		return findByHashes(hashes, withFinished);
	}

	private List<LiveKey> findByHashes(List<byte[]> hashes, boolean withFinished) {
		MapSqlParameterSource values = new MapSqlParameterSource("hashes", SqlArrays.of("bytea", hashes.toArray()))
			.addValue("with_finished", withFinished, Types.BOOLEAN);
		return this.transaction.query(FIND_KEYS, values, KeyQueries::liveKey);
	}

	public boolean isOwnedBy(UUID jobId, EnqueueKey key) {
		return findByHashes(List.of(this.hasher.digest(KeySpace.ENQUEUE, key).bytes()), true).stream()
			.anyMatch((found) -> found.jobId().equals(jobId));
	}

	/**
	 * Find up to two reserved keys whose hash starts with the given hex digest.
	 */
	public List<LiveKey> find(@Nullable String scope, String digest) {
		return findByDigest(this.transaction, scope, digest);
	}

	/**
	 * Find keys by their digest for a release, which a replica's answer would skip
	 * silently.
	 */
	public List<LiveKey> findOnPrimary(String scope, String digest) {
		return findByDigest(this.transaction.onPrimary(), scope, digest);
	}

	private static List<LiveKey> findByDigest(Queries queries, @Nullable String scope, String digest) {
		if (!DIGEST_PREFIX_PATTERN.matcher(digest).matches()) {
			throw new InvalidRequestException("digest", "12 to 64 lower-case hex characters", "something else");
		}
		return queries.query(FIND_KEY_HOLDERS,
				new MapSqlParameterSource("digest", digest).addValue("scope", scope, Types.VARCHAR),
				KeyQueries::liveKey);
	}

	static LiveKey liveKey(ResultSet row, int index) throws SQLException {
		return readKey(row, null);
	}

	/**
	 * Read the key columns of a job's row.
	 * @param finishedAt when the job ended, which is when a key of the mode
	 * {@code while-unfinished} expired
	 */
	static LiveKey readKey(ResultSet row, @Nullable Instant finishedAt) throws SQLException {
		String mode = row.getString("key_mode");
		Instant expiry = (!StoredKeyModes.WHILE_UNFINISHED.equals(mode))
				? SqlValues.instantOrNull(row, "key_expires_at") : finishedAt;
		return new LiveKey(row.getString("key_scope"), row.getString("key_preview"),
				KeyDigest.text(row.getBytes("key_hash")), mode, row.getObject("id", UUID.class), expiry);
	}

	/**
	 * The job that owns a key, and the facts that decide the outcome of the next request
	 * with that key: whether the job has yet to start, whether its data was erased, and
	 * whether the last request of its debounce always runs.
	 */
	private record KeyOwnerState(Holder holder, boolean unstarted, boolean erased, boolean followUp) {
	}

}
