package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.StoredKeyModes;
import dev.workhorse.observation.RequestMode;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The key of a request, with its mode and times.
 *
 * @param digest the hash that is stored
 * @param mode the key's mode, as listeners and metrics report it
 * @param key the raw key, which is never stored; {@code null} for a time slot without a
 * key
 * @param timing how long the key stays reserved, and when a debounced job runs
 * @param followUp whether to queue a new job behind a job of the same key that has
 * already started
 */
record RequestKey(KeyDigest digest, RequestMode mode, @Nullable EnqueueKey key, Timing timing, boolean followUp) {

	/**
	 * Whether this is an idempotency key without a ttl, which is held as long as its job
	 * is live.
	 */
	boolean isWhileUnfinished() {
		return this.mode == RequestMode.IDEMPOTENCY && this.timing.windowMillis() == null;
	}

	/**
	 * Return the value for {@code job.key_mode}.
	 */
	String storedMode() {
		return (isWhileUnfinished()) ? StoredKeyModes.WHILE_UNFINISHED : this.mode.label();
	}

	/**
	 * Whether the job must wait for any handler of an earlier job with this key that has
	 * not returned.
	 */
	boolean isExclusive() {
		return this.followUp || isWhileUnfinished();
	}

	/**
	 * Whether a later request with this key is compared with the stored request, and
	 * refused if it differs.
	 */
	boolean rejectsDifferingRequests() {
		return this.mode == RequestMode.IDEMPOTENCY || this.mode == RequestMode.THROTTLE;
	}

	/**
	 * Whether a later request with this key can change the job that owns the key.
	 */
	boolean isReplaceable() {
		return !rejectsDifferingRequests() && this.mode != RequestMode.THROTTLE_SLOT;
	}

	boolean usesTimeSlot() {
		return this.mode == RequestMode.THROTTLE_SLOT || this.mode == RequestMode.DEBOUNCE_SLOT;
	}

	/**
	 * Return the scope (namespace) of an idempotency, throttle or debounce key from the
	 * {@code Queue} API. Returns {@code null} for the keys of the {@code Conductor} API,
	 * whose namespace is their job type and queue.
	 */
	@Nullable String scope() {
		boolean scoped = rejectsDifferingRequests() || this.mode == RequestMode.DEBOUNCE;
		return (scoped && this.key != null) ? this.key.scope() : null;
	}

	/**
	 * Return the result for a request that is an exact duplicate of the one that created
	 * the given job: {@code COALESCED} for a throttle key, otherwise {@code REPLAYED}.
	 */
	Decision decisionForDuplicate(UUID jobId) {
		return new Decision((this.mode == RequestMode.THROTTLE) ? RequestOutcome.COALESCED : RequestOutcome.REPLAYED,
				jobId, null);
	}

	RequestKey withoutSecretTag() {
		return new RequestKey(this.digest.withoutSecretTag(), this.mode, this.key, this.timing, this.followUp);
	}

	/**
	 * Merge this key with the equal key of an earlier request in the same batch.
	 */
	RequestKey mergedWith(RequestKey earlier) {
		Timing timing = (this.timing.preserve()) ? earlier.timing : this.timing;
		// Both requests share one job, so it gets the followUp option (queue behind a
		// started job of the same key) if either request has that option.
		return new RequestKey(this.digest, this.mode, this.key, timing, this.followUp || earlier.followUp);
	}

	/**
	 * Return a form of the key that is safe to show in messages.
	 */
	@Override
	public String toString() {
		return (this.key != null) ? this.key.toString() : this.digest.text();
	}

	/**
	 * The durations that apply to a key.
	 *
	 * @param windowMillis the ttl, the window or the length of a time slot; {@code null}
	 * if the key stays reserved as long as its job is stored or, for an idempotency key,
	 * live
	 * @param maxDelayMillis how long later requests may delay the job, {@code null} for
	 * no bound
	 * @param preserve whether later requests leave the job's due time unchanged
	 * @param keyWait how long the client can wait for a locked key, {@code null} for the
	 * default
	 */
	record Timing(@Nullable Long windowMillis, @Nullable Long maxDelayMillis, boolean preserve,
			@Nullable Duration keyWait) {

		/**
		 * Return how long the key stays reserved if no further request arrives.
		 */
		@Nullable Long reservedMillis() {
			return (this.windowMillis != null && this.maxDelayMillis != null)
					? (Long) Math.min(this.windowMillis, this.maxDelayMillis) : this.windowMillis;
		}

	}

}
