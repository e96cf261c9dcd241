package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.observation.RequestMode;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The key of a request, with its mode and times.
 *
 * @param digest the hash that is stored
 * @param mode how the key is held, as it is stored
 * @param key the key itself, which stays in memory; {@code null} for a slot without one
 * @param timing how long the key is held, and when a delayed job runs
 * @param followUp whether the job waits for one of the same key that has started
 */
record RequestKey(KeyDigest digest, RequestMode mode, @Nullable EnqueueKey key, Timing timing, boolean followUp) {

	/**
	 * Whether a later request is compared with the one that holds the key.
	 */
	boolean isCompared() {
		return this.mode == RequestMode.IDEMPOTENCY || this.mode == RequestMode.THROTTLE;
	}

	/**
	 * Whether a later request changes the job that holds the key.
	 */
	boolean isReplaceable() {
		return !isCompared() && this.mode != RequestMode.THROTTLE_SLOT;
	}

	boolean isSlot() {
		return this.mode == RequestMode.THROTTLE_SLOT || this.mode == RequestMode.DEBOUNCE_SLOT;
	}

	/**
	 * The scope of the keys that have one. The others belong to a task and a queue.
	 */
	@Nullable String scope() {
		boolean scoped = isCompared() || this.mode == RequestMode.DEBOUNCE;
		return (scoped && this.key != null) ? this.key.scope() : null;
	}

	/**
	 * The answer to the same request again.
	 */
	Decision repeated(UUID jobId) {
		return new Decision((this.mode == RequestMode.THROTTLE) ? RequestOutcome.COALESCED : RequestOutcome.REPLAYED,
				jobId, null);
	}

	RequestKey untagged() {
		return new RequestKey(this.digest.untagged(), this.mode, this.key, this.timing, this.followUp);
	}

	/**
	 * The same key for a request that replaces an earlier request of the same batch.
	 */
	RequestKey mergedWith(RequestKey earlier) {
		Timing timing = (this.timing.preserve()) ? earlier.timing : this.timing;
		// They share one job, so it follows up if either asks for that.
		return new RequestKey(this.digest, this.mode, this.key, timing, this.followUp || earlier.followUp);
	}

	/**
	 * The key as people may see it.
	 */
	@Override
	public String toString() {
		return (this.key != null) ? this.key.toString() : this.digest.text();
	}

	/**
	 * The times of a key.
	 *
	 * @param windowMillis the ttl, the window or the length of a slot, {@code null} for a
	 * key that is held as long as its job is stored
	 * @param maxDelayMillis how long later requests may delay the job, {@code null} for
	 * no bound
	 * @param preserve whether later requests leave the time of the job as it is
	 * @param keyWait how long the client can wait for the key, {@code null} for the
	 * default
	 */
	record Timing(@Nullable Long windowMillis, @Nullable Long maxDelayMillis, boolean preserve,
			@Nullable Duration keyWait) {

		/**
		 * How long the key is held if no other request comes.
		 */
		@Nullable Long reservedMillis() {
			return (this.windowMillis != null && this.maxDelayMillis != null)
					? (Long) Math.min(this.windowMillis, this.maxDelayMillis) : this.windowMillis;
		}

	}

}
