package dev.workhorse.racing;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Times as microseconds of the clock that this JVM shares with its PostgreSQL.
 */
final class Time {

	static final long NEVER = Long.MAX_VALUE;

	private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS")
		.withZone(ZoneOffset.UTC);

	private Time() {
	}

	static long now() {
		return of(Instant.now());
	}

	static long of(Instant instant) {
		return ChronoUnit.MICROS.between(Instant.EPOCH, instant);
	}

	static String format(long time) {
		return (time != NEVER) ? FORMAT.format(Instant.EPOCH.plus(time, ChronoUnit.MICROS)) : "never";
	}

	/** Takes time as an application would, to let other threads get in between. */
	static void spend(int millis) {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
	}

	/** Wait for at most a second, since another caller may have cancelled the job. */
	static void await(CountDownLatch signal) {
		try {
			boolean unused = signal.await(1, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
