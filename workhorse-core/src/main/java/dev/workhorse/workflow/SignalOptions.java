package dev.workhorse.workflow;

import java.util.Objects;

import dev.workhorse.EnqueueKey;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

/**
 * How a signal is sent. Immutable.
 */
public final class SignalOptions {

	private static final SignalOptions DEFAULTS = new SignalOptions(null, null, false, false);

	private final @Nullable EnqueueKey key;

	private final @Nullable Audit audit;

	private final boolean discardIfUnreadable;

	private final boolean refuseIfUnreadable;

	private SignalOptions(@Nullable EnqueueKey key, @Nullable Audit audit, boolean discardIfUnreadable,
			boolean refuseIfUnreadable) {
		this.key = key;
		this.audit = audit;
		this.discardIfUnreadable = discardIfUnreadable;
		this.refuseIfUnreadable = refuseIfUnreadable;
	}

	/**
	 * Return the default options. They have no idempotency key, so a job accepts only one
	 * such signal for each name, and refuses a second.
	 * @return the options
	 */
	public static SignalOptions defaults() {
		return DEFAULTS;
	}

	/**
	 * Send a signal at most once for an idempotency key. The key is scoped to the job and
	 * the signal's name, and lasts as long as the job. A repeat with a different payload
	 * is a conflict.
	 * @param key the key, 1 to 512 UTF-8 bytes
	 * @return the options
	 */
	public static SignalOptions idempotencyKey(String key) {
		return new SignalOptions(EnqueueKey.of(key), null, false, false);
	}

	/**
	 * Record in the job's timeline who sent the signal, and why.
	 * @param audit the sender and the reason
	 * @return new options
	 */
	public SignalOptions audit(Audit audit) {
		return new SignalOptions(this.key, audit, this.discardIfUnreadable, this.refuseIfUnreadable);
	}

	/**
	 * Read the payload strictly, and discard the signal if it does not fit the awaited
	 * type: if it has an unknown member or a value of the wrong kind, lacks a required
	 * member, or violates a constraint. The job then keeps waiting, the signal's
	 * idempotency key can be used again, and the job's timeline says why. By default, a
	 * signal is read like any payload; if that fails, so does the attempt, and the signal
	 * is kept for a corrected handler.
	 * @return new options
	 */
	public SignalOptions discardIfUnreadable() {
		return new SignalOptions(this.key, this.audit, true, this.refuseIfUnreadable);
	}

	/**
	 * Check the payload at once against the {@link SignalWait#answerSchema() type that
	 * the job awaits}, and throw an {@link dev.workhorse.InvalidRequestException} that
	 * names the field if it does not fit. Nothing is stored then, and your transaction
	 * stays usable. Use this for payloads that people type. This option implies
	 * {@link #discardIfUnreadable()} for the cases that only the handler can check, such
	 * as a signal that is sent before the job waits.
	 * @return new options
	 */
	public SignalOptions refuseIfUnreadable() {
		return new SignalOptions(this.key, this.audit, true, true);
	}

	/**
	 * Return whether sending the signal throws an exception if its payload cannot be read
	 * as the type that the job waits for.
	 * @return {@code true} after {@link #refuseIfUnreadable()}
	 */
	public boolean isRefusable() {
		return this.refuseIfUnreadable;
	}

	/**
	 * Return whether the signal is discarded if the handler cannot read it.
	 * @return {@code true} after {@link #discardIfUnreadable()}
	 */
	public boolean isDiscardable() {
		return this.discardIfUnreadable;
	}

	/**
	 * Return who sends the signal, and why.
	 * @return the sender and the reason, or {@code null} if they were not set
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
				&& Objects.equals(this.audit, options.audit) && this.discardIfUnreadable == options.discardIfUnreadable
				&& this.refuseIfUnreadable == options.refuseIfUnreadable;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.key, this.audit, this.discardIfUnreadable, this.refuseIfUnreadable);
	}

	@Override
	public String toString() {
		return "SignalOptions[key=%s, audit=%s, discardable=%s, refusable=%s]".formatted(this.key, this.audit,
				this.discardIfUnreadable, this.refuseIfUnreadable);
	}

}
