package dev.workhorse.internal.legacy;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.workhorse.EnqueueKey;
import dev.workhorse.PayloadType;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.internal.json.JsonDifference;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.TypeIds;
import org.jspecify.annotations.Nullable;

/**
 * Gives a request the key and the payload that earlier releases stored for it, where that
 * result was right. Ordinary requests cost no statement here.
 */
public final class ReleasedRequests {

	private final KeyHolders holders;

	private final PayloadCodec codec;

	private final Supplier<Map<String, HandlerDefinition>> handlers;

	public ReleasedRequests(CallerTransaction transaction, PayloadCodec codec,
			Supplier<Map<String, HandlerDefinition>> handlers) {
		this.holders = new KeyHolders(transaction);
		this.codec = codec;
		this.handlers = handlers;
	}

	/**
	 * Drop the {@link TypeIds} if this node's handler gets the same value without them.
	 * Nodes of earlier releases can then run the job and recognize its repeats.
	 */
	public JobDefinition withoutUnusedTypeIds(JobDefinition job) {
		String plain = TypeIds.remove(job.payload());
		HandlerDefinition handler = (!plain.equals(job.payload())) ? this.handlers.get().get(job.type()) : null;
		return (handler != null && readsAlike(plain, job.payload(), handler.payloadType())) ? job.withPayload(plain)
				: job;
	}

	private boolean readsAlike(String plain, String typed, Type type) {
		try {
			return this.codec.write(this.codec.read(plain, type))
				.equals(this.codec.write(this.codec.read(typed, type)));
		}
		catch (PayloadException ex) {
			return false;
		}
	}

	/**
	 * Choose the earlier form of a key if only that is held for this request.
	 * @param payload the payload if the key was read from it, otherwise {@code null}
	 */
	public EnqueueKey heldKey(EnqueueKey key, @Nullable Object payload, String json,
			Function<EnqueueKey, KeyDigest> stored) {
		EnqueueKey utc = ReceivedTimes.inUtc(key);
		if (!utc.equals(key) && payload(stored.apply(utc)) != null && payload(stored.apply(key)) == null) {
			return utc;
		}
		EnqueueKey shared = (payload != null) ? PayloadType.of(payload.getClass()).earlierKey(key, payload) : null;
		if (shared == null) {
			return key;
		}
		// all proxies of a class could share this key, so the payload decides
		String held = payload(stored.apply(shared));
		boolean same = held != null && (JsonDifference.between(held, json, 1).isEmpty()
				|| new JsonEquivalence(this.codec).matches(payload, json, held));
		return (same && payload(stored.apply(key)) == null) ? shared : key;
	}

	public boolean holdsEmptyPayload(KeyDigest key) {
		return "{}".equals(payload(key));
	}

	private @Nullable String payload(KeyDigest key) {
		return this.holders.jobPayload(key);
	}

}
