package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.job.JobDefinition;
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
 * @param key the raw key, which is never stored; {@code null} if the request names no key
 * and is only throttled or debounced per fixed clock interval
 * @param timing how long the key stays reserved, and when a debounced job runs
 * @param followUp whether to queue a new job behind a job of the same key that has
 * already started
 * @param required the work that the key's job must be for
 */
record RequestKey(KeyDigest digest, RequestMode mode, @Nullable EnqueueKey key, Timing timing, boolean followUp,
		RequiredWork required) {

	RequestKey(KeyDigest digest, RequestMode mode, @Nullable EnqueueKey key, Timing timing, boolean followUp) {
		this(digest, mode, key, timing, followUp, RequiredWork.ANY);
	}

	/**
	 * Return a copy that requires the work of the request for the given job.
	 */
	RequestKey requiringWorkOf(JobDefinition job) {
		return new RequestKey(this.digest, this.mode, this.key, this.timing, this.followUp, RequiredWork.of(job, this));
	}

	/**
	 * Whether this is an idempotency key without a ttl, which stays reserved until its
	 * job ends.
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
	 * Whether the job must not start while the handler of an earlier job with the same
	 * key is still running.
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

	/**
	 * Whether requests are throttled or debounced within fixed clock intervals, such as
	 * each full minute.
	 */
	boolean usesTimeSlot() {
		return this.mode == RequestMode.THROTTLE_SLOT || this.mode == RequestMode.DEBOUNCE_SLOT;
	}

	/**
	 * Return the scope (namespace) of an idempotency, throttle or debounce key from the
	 * {@code Queue} API. Returns {@code null} for the keys of {@code Conductor.invoke}
	 * (the other API that creates jobs), whose namespace is their job type and queue.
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
		return new RequestKey(this.digest.withoutSecretTag(), this.mode, this.key, this.timing, this.followUp,
				this.required);
	}

	/**
	 * Merge this key with the equal key of an earlier request in the same batch.
	 */
	RequestKey mergedWith(RequestKey earlier, JobDefinition earlierJob) {
		Timing timing = (this.timing.preserve()) ? earlier.timing : this.timing;
		// Both requests share one job, so it gets the followUp option (queue behind a
		// started job of the same key) if either request has that option.
		return new RequestKey(this.digest, this.mode, this.key, timing, this.followUp || earlier.followUp,
				earlier.required.followedBy(this.required, earlierJob));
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
	 * @param windowMillis the key's time to live, or the length of its throttle or
	 * debounce interval; {@code null} if the key stays reserved until its job is deleted
	 * or, for an idempotency key, until its job ends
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
