package dev.workhorse.internal.accept;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueIdempotencyConflictException.Conflict;
import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.key.KeyDigest;
import org.jspecify.annotations.Nullable;

/**
 * A caller's request to reach the jobs of a dedupe key.
 *
 * @param type the job type
 * @param key the key as the caller gave it
 * @param digest the key as it is stored
 * @param customer the caller's concurrency key, {@code null} to reach the jobs of any
 */
public record KeyLookup(String type, EnqueueKey key, KeyDigest digest, @Nullable String customer) {

	/**
	 * Refuse this request, because a job of its key belongs to another customer.
	 */
	public EnqueueIdempotencyConflictException conflictWith(UUID jobId) {
		Conflict conflict = new Conflict(this.type, this.key.preview(), this.digest.text(), this.key.length(), jobId,
				List.of(JobField.CONCURRENCY_KEY.label()), List.of());
		return new EnqueueIdempotencyConflictException(conflict, null,
				"That job belongs to another tenant. If each tenant has its own work, put the tenant into the key. "
						+ "To reach the job anyway, pass its concurrencyKey as an option");
	}

}
