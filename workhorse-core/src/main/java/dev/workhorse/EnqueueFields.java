package dev.workhorse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The values that were given to {@link EnqueueOptions}.
 *
 * @deprecated use {@link EnqueueOptions#given()} and {@link EnqueueOptions#key}
 */
@Deprecated(since = "0.1.0")
public final class EnqueueFields {

	private final @Nullable KeyUse key;

	private final GivenOptions given;

	EnqueueFields(@Nullable KeyUse key, GivenOptions given) {
		this.key = key;
		this.given = given;
	}

	/**
	 * The key.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable KeyUse key() {
		return this.key;
	}

	/**
	 * The queue.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable String queue() {
		return this.given.get(JobField.QUEUE, String.class);
	}

	/**
	 * The priority.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable Integer priority() {
		return this.given.get(JobField.PRIORITY, Integer.class);
	}

	/**
	 * The concurrency key.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable String concurrencyKey() {
		return this.given.get(JobField.CONCURRENCY_KEY, String.class);
	}

	/**
	 * The due time.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable Instant runAt() {
		return this.given.get(JobField.RUN_AT, Instant.class);
	}

	/**
	 * The tags.
	 * @return the value, or {@code null} if none was given
	 */
	@SuppressWarnings("unchecked")
	public @Nullable List<String> tags() {
		return this.given.get(JobField.TAGS, List.class);
	}

	/**
	 * The max number of attempts.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable Integer maxAttempts() {
		return this.given.get(JobField.MAX_ATTEMPTS, Integer.class);
	}

	/**
	 * The retry policy.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable RetryPolicy retryPolicy() {
		return this.given.get(JobField.RETRY_POLICY, RetryPolicy.class);
	}

	/**
	 * The deadline.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable Instant deadline() {
		return this.given.get(JobField.DEADLINE, Instant.class);
	}

	/**
	 * The execution timeout.
	 * @return the value, or {@code null} if none was given
	 */
	public @Nullable Duration executionTimeout() {
		return this.given.get(JobField.EXECUTION_TIMEOUT, Duration.class);
	}

	@Override
	public String toString() {
		return "EnqueueFields[key=%s, %s]".formatted(this.key, this.given);
	}

}
