package dev.workhorse.internal.api;

import dev.workhorse.EnqueueKey;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide which requests share one job, and how a repeated request is
 * treated.
 *
 * @param dedupeKey the dedupe key, {@code null} for none
 * @param slot the fixed time intervals, such as whole minutes, in which requests are
 * throttled or debounced, {@code null} for none
 * @param latest whether the last request with the key always runs
 * @param ofPayload whether to use the payload's {@code @JobKey}, if it has one
 */
public record InvokeIdentity(@Nullable EnqueueKey dedupeKey, @Nullable Slot slot, boolean latest, boolean ofPayload) {

	@Override
	public String toString() {
		return "%s=%s, slot=%s".formatted((this.latest) ? "latest" : "dedupeKey",
				(this.dedupeKey != null) ? this.dedupeKey.preview() : null, this.slot);
	}

}
