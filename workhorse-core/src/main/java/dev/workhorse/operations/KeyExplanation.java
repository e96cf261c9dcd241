package dev.workhorse.operations;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.KeyMode;
import org.jspecify.annotations.Nullable;

/**
 * The job that holds a key, such as an idempotency key, and the outcome that a new
 * enqueue request with that key would get now.
 *
 * @param scope the namespace of the key
 * @param preview a shortened form of the key that is safe to display
 * @param digest the first 12 hex characters of the hash
 * @param holder the job that holds the key, {@code null} if it is free
 * @param forecasts the predicted outcome for each way of using the key, such as
 * idempotency or debouncing
 */
public record KeyExplanation(String scope, String preview, String digest, @Nullable Holder holder,
		Map<KeyMode, Forecast> forecasts) {

	/**
	 * The job that holds a key.
	 *
	 * @param jobId the job
	 * @param mode how the key is used, such as idempotency
	 * @param state the state of the job
	 * @param acceptedAt when it was accepted
	 * @param expiresAt when its ttl or window is over. In the mode
	 * {@code while-unfinished}, this is when the job ended, or the end of the year 9999
	 * while the job is unfinished.
	 * @param live whether {@code expiresAt} is in the future
	 */
	public record Holder(UUID jobId, String mode, JobState state, Instant acceptedAt, Instant expiresAt, boolean live) {

	}

	/**
	 * The predicted outcome of a new request with the key: the label of an enqueue
	 * outcome such as {@code accepted}, or {@code conflict}, or
	 * {@code non-replaceable/<reason>}.
	 *
	 * @param sameRequest the outcome if the request has the same content as the one that
	 * holds the key
	 * @param otherRequest the outcome if its content differs
	 */
	public record Forecast(String sameRequest, String otherRequest) {

	}

}
