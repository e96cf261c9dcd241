package dev.workhorse.internal.job;

import java.util.function.BooleanSupplier;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.json.BoundedJson;
import dev.workhorse.internal.json.JsonCanonicalizer;
import dev.workhorse.internal.json.RoundTripCheck;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadTooDeepException;
import org.jspecify.annotations.Nullable;

/**
 * Writes payloads as JSON text and refuses what PostgreSQL cannot carry.
 */
public final class PayloadText {

	private final PayloadCodec codec;

	private final int maxBytes;

	private final JsonCanonicalizer canonicalizer;

	private final RoundTripCheck roundTrip;

	public PayloadText(PayloadCodec codec, int maxBytes) {
		this.codec = codec;
		this.maxBytes = maxBytes;
		this.roundTrip = new RoundTripCheck(codec);
		this.canonicalizer = new JsonCanonicalizer("payload", maxBytes);
	}

	/**
	 * Write a payload.
	 * @return its JSON text, not yet checked
	 */
	String write(@Nullable Object payload) {
		try {
			return BoundedJson.of(this.codec, "payload", payload, this.maxBytes);
		}
		catch (PayloadTooDeepException ex) {
			InvalidRequestException invalid = new InvalidRequestException("payload", depthBound(ex),
					"nested deeper, or containing itself");
			invalid.initCause(ex);
			throw invalid;
		}
	}

	// The codec's limit applies if it is lower than ours.
	private static String depthBound(PayloadTooDeepException ex) {
		if (ex.maxDepth().isEmpty()) {
			return "no deeper than its PayloadCodec allows";
		}
		return "JSON at most %,d levels deep"
			.formatted(Math.min(ex.maxDepth().getAsInt(), JsonCanonicalizer.MAX_DEPTH));
	}

	/**
	 * Write a payload and check it.
	 * @return its JSON text
	 * @throws InvalidRequestException if PostgreSQL cannot carry it, or it is too large
	 */
	public String writeChecked(@Nullable Object payload) {
		String json = writeStorable(payload);
		this.roundTrip.checkPayload(payload, json);
		return json;
	}

	/**
	 * Like {@link #writeChecked}, but leave {@link #checkRoundTrip} to the caller.
	 */
	public String writeStorable(@Nullable Object payload) {
		String json = write(payload);
		this.canonicalizer.check(json);
		return json;
	}

	/**
	 * Report what the JSON of a payload loses.
	 * @param accepted whether an earlier release has stored this request with an empty
	 * payload
	 */
	public void checkRoundTrip(@Nullable Object payload, String json, BooleanSupplier accepted) {
		this.roundTrip.checkPayload(payload, json, accepted);
	}

}
