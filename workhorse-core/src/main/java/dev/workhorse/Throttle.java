package dev.workhorse;

import java.time.Duration;

import dev.workhorse.internal.api.Bounds;

/**
 * Accepts one request per key in each window. Until the window is over, an equivalent
 * request gets the job of the first request, whatever that job's state. A different
 * request is refused with an {@link EnqueueIdempotencyConflictException}. A throttle
 * limits how often requests are accepted, not how often jobs run.
 *
 * @param key the key with its scope
 * @param window the length of the window
 */
public record Throttle(EnqueueKey key, Duration window) implements KeyUse {

	/**
	 * Create a throttle.
	 * @param key the key with its scope
	 * @param window the length of the window, 1 ms to 365 days, rounded up to
	 * milliseconds
	 * @throws InvalidRequestException if a length is out of bounds
	 */
	public Throttle {
		window = Bounds.window("window", window);
	}

	/**
	 * Use a key in the default scope.
	 * @param key the key, 1 to 512 UTF-8 bytes
	 * @param window the length of the window, counted from acceptance; 1 ms to 365 days,
	 * rounded up to milliseconds
	 * @return the throttle
	 */
	public static Throttle key(String key, Duration window) {
		return new Throttle(EnqueueKey.of(key), window);
	}

	/**
	 * Set the scope, which is the key's namespace.
	 * @param scope the scope, 1 to 256 UTF-8 bytes; default {@code default}
	 * @return a copy with the scope
	 */
	public Throttle scope(String scope) {
		return new Throttle(new EnqueueKey(scope, this.key.value()), this.window);
	}

	@Override
	public KeyMode mode() {
		return KeyMode.THROTTLE;
	}

}
