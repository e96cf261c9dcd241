package dev.workhorse.model;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/**
 * The model's time, in microseconds since the epoch. Delays and windows are whole minutes
 * and each step takes a tick, so no step falls on the exact end of a window.
 */
final class Time {

	static final long TICK = 20_000;

	static final long NEVER = Long.MAX_VALUE;

	static final long START = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse("2030-01-01T00:00:00Z"));

	static long minutes(int minutes) {
		return TimeUnit.MINUTES.toMicros(minutes);
	}

	/** The end of the slot that contains a time. Slots are aligned to the epoch. */
	static long slotEnd(long time, int minutes) {
		return (time / minutes(minutes) + 1) * minutes(minutes);
	}

	static long nextTick(long time) {
		return (time / TICK + 1) * TICK;
	}

	static Instant instant(long time) {
		return Instant.EPOCH.plus(time, ChronoUnit.MICROS);
	}

}
