package dev.workhorse.operations;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The metadata of a key, such as an idempotency key, that a job has reserved. The raw key
 * is not stored.
 *
 * @param scope the namespace of the key, {@code null} for a key that was passed to the
 * {@code Conductor} API
 * @param preview a shortened form of the key that is safe to display, {@code null} if the
 * job was throttled or debounced per fixed time interval, and the caller gave no key
 * @param digest the first 12 hex characters of the stored hash
 * @param mode how the key is used, such as {@code idempotency} or
 * {@code while-unfinished}
 * @param jobId the job that holds it
 * @param expiresAt when it is free again, {@code null} for as long as its job is stored
 * or, in the mode {@code while-unfinished}, while the job is unfinished
 */
public record LiveKey(@Nullable String scope, @Nullable String preview, String digest, String mode, UUID jobId,
		@Nullable Instant expiresAt) {

}
