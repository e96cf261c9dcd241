package dev.workhorse.benchmarks;

import java.time.Duration;

import dev.workhorse.internal.maintenance.RetentionSettings;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that an application sends day after day, and how long Workhorse keeps them.
 *
 * @param rate the jobs a second
 * @param payloadBytes about how large each payload is as JSON
 * @param ttl how long an idempotency key is held, {@code null} for jobs without a key
 * @param retention how long a succeeded job is kept
 */
record Traffic(int rate, int payloadBytes, @Nullable Duration ttl, Duration retention) {

	static final Traffic DEFAULT = new Traffic(50, Payload.SMALL_BYTES, Duration.ofDays(1), Duration.ofDays(1));

	Traffic withoutKeys() {
		return new Traffic(this.rate, this.payloadBytes, null, this.retention);
	}

	/**
	 * Return how long a job stays, which is at least as long as its key is held.
	 */
	Duration kept() {
		return (this.ttl != null && this.ttl.compareTo(this.retention) > 0) ? this.ttl : this.retention;
	}

	RetentionSettings retentionSettings() {
		RetentionSettings defaults = RetentionSettings.DEFAULTS;
		return new RetentionSettings(this.retention, defaults.failed(), defaults.cancelled(), defaults.events(),
				defaults.interval());
	}

}
