package dev.workhorse.workflow;

import java.util.Objects;

import dev.workhorse.EnqueueKey;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

/**
 * How a signal is sent. Immutable.
 */
public final class SignalOptions {

	private static final SignalOptions DEFAULTS = new SignalOptions(null, null);

	private final @Nullable EnqueueKey key;

	private final @Nullable Audit audit;

	private SignalOptions(@Nullable EnqueueKey key, @Nullable Audit audit) {
		this.key = key;
		this.audit = audit;
	}

	/**
	 * Send a new signal with every call.
	 * @return the options
	 */
	public static SignalOptions defaults() {
		return DEFAULTS;
	}

	/**
	 * Send a signal once. The key is scoped to the job and the signal's name, and lasts
	 * as long as the job. A repeat with a different payload is a conflict.
	 * @param key the key, 1 to 512 UTF-8 bytes
	 * @return the options
	 */
	public static SignalOptions idempotencyKey(String key) {
		return new SignalOptions(EnqueueKey.of(key), null);
	}

	/**
	 * Record in the job's timeline who sent the signal, and why.
	 * @param audit the sender and the reason
	 * @return new options
	 */
	public SignalOptions audit(Audit audit) {
		return new SignalOptions(this.key, audit);
	}

	/**
	 * Return who sends the signal, and why.
	 * @return the audit, if any
	 */
	public @Nullable Audit audit() {
		return this.audit;
	}

	/**
	 * Return the idempotency key.
	 * @return the key, if any
	 */
	public @Nullable EnqueueKey key() {
		return this.key;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof SignalOptions options && Objects.equals(this.key, options.key)
				&& Objects.equals(this.audit, options.audit);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.key, this.audit);
	}

	@Override
	public String toString() {
		return "SignalOptions[key=%s, audit=%s]".formatted(this.key, this.audit);
	}

}
