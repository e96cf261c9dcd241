package dev.workhorse.operations;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The metadata of a key that is in use. The raw key is not stored.
 *
 * @param scope the scope of an enqueue key, {@code null} for a {@code Conductor} key
 * @param preview a shortened form of the key that is safe to display, {@code null} for a
 * time slot without a dedupe key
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
