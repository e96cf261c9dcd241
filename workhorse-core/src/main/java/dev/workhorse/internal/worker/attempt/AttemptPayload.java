package dev.workhorse.internal.worker.attempt;

import java.util.Objects;
import java.util.function.Function;

import dev.workhorse.internal.durable.Lease;
import org.jspecify.annotations.Nullable;

/**
 * The payload of an attempt as JSON text, which is kept only until the handler's thread
 * reads it.
 */
public final class AttemptPayload {

	private final Lease lease;

	/**
	 * The payload as JSON text, or {@code null} before it is fetched and after it is
	 * taken. Only the handler's thread uses this field.
	 */
	private @Nullable String json;

	private volatile boolean unreadable;

	AttemptPayload(ClaimedJob job) {
		this.lease = job.lease();
		this.json = job.payload();
	}

	/**
	 * Load the payload if it did not come with the claim.
	 */
	public void fetch(Function<Lease, String> stored) {
		if (this.json == null) {
			this.json = stored.apply(this.lease);
		}
	}

	/**
	 * Return the fetched payload and forget it, so that its memory can be freed.
	 */
	public String take() {
		String taken = Objects.requireNonNull(this.json);
		this.json = null;
		return taken;
	}

	/**
	 * The length of the fetched payload.
	 */
	public int length() {
		return Objects.requireNonNull(this.json).length();
	}

	public void markAsUnreadable() {
		this.unreadable = true;
	}

	boolean isUnreadable() {
		return this.unreadable;
	}

}
