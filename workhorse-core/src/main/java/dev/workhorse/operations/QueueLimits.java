package dev.workhorse.operations;

import java.time.Duration;
import java.util.Objects;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a queue, see {@link Jobs#overrideLimits}. Instances are immutable.
 */
public final class QueueLimits {

	private @Nullable Integer concurrency;

	private @Nullable Integer totalConcurrency;

	private @Nullable Integer concurrencyPerKey;

	private @Nullable Rate rate;

	private @Nullable Rate ratePerKey;

	private QueueLimits() {
	}

	/**
	 * Return an instance in which no limit is set.
	 * @return the limits
	 */
	public static QueueLimits none() {
		return new QueueLimits();
	}

	/**
	 * Limit the jobs that each node runs at once.
	 * @param jobs 1 to 10,000
	 * @return the new limits
	 */
	public QueueLimits withConcurrency(int jobs) {
		QueueLimits copy = orElse(this);
		copy.concurrency = requireInRange("concurrency", jobs, Bounds.MAX_CONCURRENCY);
		return copy;
	}

	/**
	 * Limit the jobs that all nodes together run at once.
	 * @param jobs 1 to 10,000
	 * @return the new limits
	 */
	public QueueLimits withTotalConcurrency(int jobs) {
		QueueLimits copy = orElse(this);
		copy.totalConcurrency = requireInRange("totalConcurrency", jobs, Bounds.MAX_CONCURRENCY);
		return copy;
	}

	/**
	 * Limit the jobs of one concurrency key that run at once.
	 * @param jobs 1 to 10,000
	 * @return the new limits
	 */
	public QueueLimits withConcurrencyPerKey(int jobs) {
		QueueLimits copy = orElse(this);
		copy.concurrencyPerKey = requireInRange("concurrencyPerKey", jobs, Bounds.MAX_CONCURRENCY);
		return copy;
	}

	/**
	 * Limit how many jobs may start per period, on all nodes together.
	 * @param starts 1 to 1,000,000
	 * @param period the length of the period, 1 ms to 365 days
	 * @return the new limits
	 */
	public QueueLimits withRate(int starts, Duration period) {
		QueueLimits copy = orElse(this);
		copy.rate = new Rate(requireInRange("rateLimit", starts, Bounds.MAX_STARTS_PER_PERIOD),
				Bounds.window("ratePeriod", period));
		return copy;
	}

	/**
	 * Limit how many jobs of one concurrency key may start per period.
	 * @param starts 1 to 1,000,000
	 * @param period the length of the period, 1 ms to 365 days
	 * @return the new limits
	 */
	public QueueLimits withRatePerKey(int starts, Duration period) {
		QueueLimits copy = orElse(this);
		copy.ratePerKey = new Rate(requireInRange("rateLimitPerKey", starts, Bounds.MAX_STARTS_PER_PERIOD),
				Bounds.window("ratePeriodPerKey", period));
		return copy;
	}

	/**
	 * Return a copy in which each limit that is not set is taken from {@code other}.
	 * @param other the limits to fall back on
	 * @return the combined limits
	 */
	public QueueLimits orElse(QueueLimits other) {
		QueueLimits both = new QueueLimits();
		both.concurrency = (this.concurrency != null) ? this.concurrency : other.concurrency;
		both.totalConcurrency = (this.totalConcurrency != null) ? this.totalConcurrency : other.totalConcurrency;
		both.concurrencyPerKey = (this.concurrencyPerKey != null) ? this.concurrencyPerKey : other.concurrencyPerKey;
		both.rate = (this.rate != null) ? this.rate : other.rate;
		both.ratePerKey = (this.ratePerKey != null) ? this.ratePerKey : other.ratePerKey;
		return both;
	}

	/**
	 * The limit on the jobs that each node runs at once.
	 * @return the limit, or {@code null} if it is not set
	 */
	public @Nullable Integer concurrency() {
		return this.concurrency;
	}

	/**
	 * The limit on the jobs that all nodes together run at once.
	 * @return the limit, or {@code null} if it is not set
	 */
	public @Nullable Integer totalConcurrency() {
		return this.totalConcurrency;
	}

	/**
	 * The limit on the jobs of one concurrency key that run at once.
	 * @return the limit, or {@code null} if it is not set
	 */
	public @Nullable Integer concurrencyPerKey() {
		return this.concurrencyPerKey;
	}

	/**
	 * The limit on how many jobs may start per period, on all nodes together.
	 * @return the limit, or {@code null} if it is not set
	 */
	public @Nullable Rate rate() {
		return this.rate;
	}

	/**
	 * The limit on how many jobs of one concurrency key may start per period.
	 * @return the limit, or {@code null} if it is not set
	 */
	public @Nullable Rate ratePerKey() {
		return this.ratePerKey;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof QueueLimits limits && Objects.equals(this.concurrency, limits.concurrency)
				&& Objects.equals(this.totalConcurrency, limits.totalConcurrency)
				&& Objects.equals(this.concurrencyPerKey, limits.concurrencyPerKey)
				&& Objects.equals(this.rate, limits.rate) && Objects.equals(this.ratePerKey, limits.ratePerKey);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.concurrency, this.totalConcurrency, this.concurrencyPerKey, this.rate,
				this.ratePerKey);
	}

	@Override
	public String toString() {
		return "QueueLimits[concurrency=%s, totalConcurrency=%s, concurrencyPerKey=%s, rate=%s, ratePerKey=%s]"
			.formatted(this.concurrency, this.totalConcurrency, this.concurrencyPerKey, this.rate, this.ratePerKey);
	}

	private static int requireInRange(String field, int value, int max) {
		if (value < 1 || value > max) {
			throw new InvalidRequestException(field, "1 to " + max, Integer.toString(value));
		}
		return value;
	}

	/**
	 * A rate limit: at most this many jobs start within any time span of the given
	 * length.
	 *
	 * @param starts the maximum number of starts
	 * @param period the length of the span
	 */
	public record Rate(int starts, Duration period) {
	}

}
