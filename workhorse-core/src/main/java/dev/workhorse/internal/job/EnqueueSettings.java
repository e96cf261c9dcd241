package dev.workhorse.internal.job;

import java.time.Duration;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.RetryPolicy;
import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * Defaults and limits of enqueue requests.
 *
 * @param idempotencyTtl the default ttl of idempotency keys
 * @param maxAttempts the default number of attempts
 * @param retryPolicy the default retry policy
 * @param keyWait the longest wait for a key that another transaction has locked,
 * {@code null} for the default of {@code KeyWait}
 * @param maxPayloadBytes the largest payload in bytes of JSON text
 */
public record EnqueueSettings(Duration idempotencyTtl, int maxAttempts, RetryPolicy retryPolicy,
		@Nullable Duration keyWait, int maxPayloadBytes) {

	/**
	 * The default limit for the size of a payload.
	 */
	public static final int DEFAULT_MAX_PAYLOAD_BYTES = 1024 * 1024;

	/** The highest limit that can be configured for payloads. */
	public static final int HIGHEST_MAX_PAYLOAD_BYTES = 16 * 1024 * 1024;

	/**
	 * The default settings.
	 */
	public static final EnqueueSettings DEFAULTS = new EnqueueSettings(Duration.ofHours(24), 25,
			RetryPolicy.polynomial(), null, DEFAULT_MAX_PAYLOAD_BYTES);

	public EnqueueSettings {
		idempotencyTtl = Bounds.window("idempotencyTtl", idempotencyTtl);
		Bounds.maxAttempts(maxAttempts);
		if (keyWait != null) {
			keyWait = Bounds.window("keyWait", keyWait);
		}
		if (maxPayloadBytes < 1 || maxPayloadBytes > HIGHEST_MAX_PAYLOAD_BYTES) {
			throw new InvalidRequestException("maxPayloadBytes", "1 to %,d bytes".formatted(HIGHEST_MAX_PAYLOAD_BYTES),
					Integer.toString(maxPayloadBytes));
		}
	}

}
