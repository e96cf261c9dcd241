package dev.workhorse;

import java.time.Duration;

import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * Accept a request once: until the ttl expires, a repeat with the same key returns the
 * original job, and a different request with the same key is refused with an
 * {@link EnqueueIdempotencyConflictException}.
 * <p>
 * Keys are compared byte for byte. Two requests that both omit an option match even after
 * its default has changed. {@code runAt} and {@code delay} have no default, and times are
 * compared in microseconds.
 *
 * @param key the key with its scope
 * @param ttl how long a repeat is recognised, {@code null} for the configured default
 */
public record Idempotency(EnqueueKey key, @Nullable Duration ttl) implements KeyUse {

	/**
	 * Create an idempotency key.
	 * @param key the key with its scope
	 * @param ttl how long a repeat is recognised, 1 ms to 365 days, rounded up to
	 * milliseconds; {@code null} for the configured default
	 * @throws InvalidRequestException if a length is out of bounds
	 */
	public Idempotency {
		if (ttl != null) {
			ttl = Bounds.window("ttl", ttl);
		}
	}

	/**
	 * Use a key in the default scope and the configured ttl.
	 * @param key the key, 1 to 512 UTF-8 bytes
	 * @return the idempotency
	 */
	public static Idempotency key(String key) {
		return new Idempotency(EnqueueKey.of(key), null);
	}

	/**
	 * Set the scope, which is the key's namespace, for example {@code github-delivery} or
	 * {@code tenant-7/orders}.
	 * @param scope the scope, 1 to 256 UTF-8 bytes; default {@code default}
	 * @return a copy with the scope
	 */
	public Idempotency scope(String scope) {
		return new Idempotency(new EnqueueKey(scope, this.key.value(), this.key.owner()), this.ttl);
	}

	/**
	 * Set the owner, such as a customer, so that keys of different owners never collide.
	 * Only a hash of the owner and the key is stored.
	 * @param owner identifies the user or tenant that the key belongs to, 1 to 512 UTF-8
	 * bytes; default none
	 * @return a copy with the owner
	 */
	public Idempotency owner(String owner) {
		return new Idempotency(new EnqueueKey(this.key.scope(), this.key.value(), owner), this.ttl);
	}

	/**
	 * How long a repeat is recognised, counted from acceptance. Repeats do not extend it.
	 * @param ttl 1 ms to 365 days, rounded up to milliseconds; default
	 * {@code workhorse.enqueue.idempotency-ttl} (24 hours)
	 * @return a copy with the ttl
	 */
	public Idempotency ttl(Duration ttl) {
		return new Idempotency(this.key, Bounds.window("ttl", ttl));
	}

	@Override
	public KeyMode mode() {
		return KeyMode.IDEMPOTENCY;
	}

	@Override
	public String toString() {
		return "Idempotency[" + this.key + ((this.ttl != null) ? ", ttl=" + this.ttl : "") + "]";
	}

}
