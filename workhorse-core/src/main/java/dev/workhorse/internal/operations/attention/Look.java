package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

import dev.workhorse.internal.loop.NodeClock;

/**
 * The result of reading from a job store, and when that read began.
 *
 * @param <T> the type of the result
 * @param value the result
 * @param takenAt the start by this node's wall clock, for people
 * @param takenAtNanos the start by the {@link NodeClock}
 */
public record Look<T>(T value, Instant takenAt, long takenAtNanos) {

	static <T> Look<T> take(Supplier<T> read) {
		Instant start = Instant.now();
		long startNanos = NodeClock.runningNanos();
		return new Look<>(read.get(), start, startNanos);
	}

	public Duration age() {
		return Duration.ofNanos(NodeClock.runningNanos() - this.takenAtNanos);
	}

	public boolean isYoungerThan(Duration maxAge) {
		return age().compareTo(maxAge) < 0;
	}

}
