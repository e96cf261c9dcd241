package dev.workhorse.internal.storeddata;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.workhorse.EnqueueKey;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.PayloadType;
import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.internal.json.JsonDifference;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.internal.TypeIds;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps requests compatible with the keys and payloads that earlier releases stored, so
 * that repeats are still recognized after an upgrade. In a schema that no earlier release
 * has used, this class changes no request.
 */
public final class EarlierReleaseRequests {

	private static final SqlStatement FIND_JOB_HOLDER = SqlStatement.load(EarlierReleaseRequests.class,
			"find-job-holder.sql");

	private static final SqlStatement FIND_ANSWERING_JOB = SqlStatement.load(EarlierReleaseRequests.class,
			"find-answering-job.sql");

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	private final JsonEquivalence equivalence;

	private final PayloadCodec codec;

	private final Supplier<Map<String, HandlerDefinition>> handlers;

	public EarlierReleaseRequests(CallerTransaction transaction, KeyHasher hasher, PayloadCodec codec,
			Supplier<Map<String, HandlerDefinition>> handlers) {
		this.transaction = transaction;
		this.hasher = hasher;
		this.equivalence = new JsonEquivalence(codec);
		this.codec = codec;
		this.handlers = handlers;
	}

	/**
	 * Remove the polymorphic {@link TypeIds} from the payload if this node's handler gets
	 * the same value without them. Earlier releases stored such a payload that way, so a
	 * repeat equals their request.
	 */
	public JobDefinition withoutUnusedTypeIds(JobDefinition job) {
		if (!this.hasher.mayHaveEarlierReleaseKeys()) {
			return job;
		}
		String plain = TypeIds.remove(job.payload());
		HandlerDefinition handler = (!plain.equals(job.payload())) ? this.handlers.get().get(job.type()) : null;
		return (handler != null && deserializesToSameValue(plain, job.payload(), handler.payloadType()))
				? job.withPayload(plain) : job;
	}

	private boolean deserializesToSameValue(String plain, String typed, Type type) {
		try {
			return this.codec.write(this.codec.read(plain, type))
				.equals(this.codec.write(this.codec.read(typed, type)));
		}
		catch (PayloadException ex) {
			return false;
		}
	}

	/**
	 * Return this request's key in the different form in which an earlier release stored
	 * it, for example with its times in UTC. Return {@code null} if no such key is
	 * stored, or if a job already owns the key in its current form.
	 * @param payload the payload if the key was read from it, otherwise {@code null}
	 */
	public @Nullable EnqueueKey keyAsStoredByEarlierRelease(EnqueueKey key, @Nullable Object payload, String json,
			Function<EnqueueKey, KeyDigest> digest) {
		if (!this.hasher.mayHaveEarlierReleaseKeys()) {
			return null;
		}
		EnqueueKey utc = ReceivedTimes.inUtc(key);
		boolean storedInUtc = !utc.equals(key) && payloadStoredByEarlierRelease(digest.apply(utc)) != null;
		EnqueueKey older = (storedInUtc) ? utc : earlierKeyOfProxyPayload(key, payload, json, digest);
		return (older != null && keyOwner(digest.apply(key)) == null) ? older : null;
	}

	/**
	 * Return the key that an earlier release derived from a payload that is a proxy
	 * object, or {@code null} unless that release stored this key with the same payload.
	 */
	private @Nullable EnqueueKey earlierKeyOfProxyPayload(EnqueueKey key, @Nullable Object payload, String json,
			Function<EnqueueKey, KeyDigest> digest) {
		EnqueueKey shared = (payload != null) ? PayloadType.of(payload.getClass()).earlierKey(key, payload) : null;
		String storedPayload = (shared != null) ? payloadStoredByEarlierRelease(digest.apply(shared)) : null;
		// Earlier releases could derive the same key from all payloads that are proxies
		// of one class. So use that key only if the stored payload matches too.
		boolean same = storedPayload != null && (JsonDifference.between(storedPayload, json, 1).isEmpty()
				|| this.equivalence.matches(payload, json, storedPayload)
				|| matchesInUtc(payload, json, storedPayload));
		return (same) ? shared : null;
	}

	/**
	 * Return whether the stored JSON is this payload as an earlier release would have
	 * written it, with its times in UTC.
	 */
	public boolean matchesInUtc(@Nullable Object payload, String json, String stored) {
		return this.hasher.mayHaveEarlierReleaseKeys()
				&& OffsetTimes.matchesWithTimesInUtc(this.equivalence, payload, json, stored);
	}

	/**
	 * Return whether a job holds the key, so that a request with it gives no handler its
	 * payload. An earlier release may have accepted its request with a payload that is
	 * refused now, and its repeats are still answered.
	 */
	public boolean isHeld(KeyDigest key) {
		return !this.transaction
			.query(FIND_ANSWERING_JOB, new MapSqlParameterSource("key_hash", key.bytes()), (row, index) -> true)
			.isEmpty();
	}

	private @Nullable String payloadStoredByEarlierRelease(KeyDigest key) {
		KeyOwner keyOwner = keyOwner(key);
		return (keyOwner != null && keyOwner.older()) ? keyOwner.payload() : null;
	}

	private @Nullable KeyOwner keyOwner(KeyDigest key) {
		return DataAccessUtils
			.singleResult(this.transaction.query(FIND_JOB_HOLDER, new MapSqlParameterSource("key_hash", key.bytes()),
					(row, index) -> new KeyOwner(row.getString("payload"), row.getBoolean("older"))));
	}

	/**
	 * The job that owns a key.
	 *
	 * @param payload its payload as JSON text
	 * @param older whether an earlier release of Workhorse stored the key
	 */
	private record KeyOwner(String payload, boolean older) {
	}

}
