package dev.workhorse.internal.sql;

import java.security.SecureRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates version 7 UUIDs. They start with a millisecond timestamp, so that new rows
 * are adjacent in the index. A 12-bit counter follows, so that jobs accepted one after
 * the other keep their order, and then 62 random bits.
 */
public final class TimeOrderedIds {

	private static final int COUNTER_BITS = 12;

	private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;

	private static final long VERSION = 0x7000L;

	private static final long VARIANT = 0x8000_0000_0000_0000L;

	private final SecureRandom random = new SecureRandom();

	/** The timestamp and the counter of the last id in this JVM. */
	private static final AtomicLong lastTimestampAndCounter = new AtomicLong();

	/**
	 * Generate an id.
	 * @return an id that is greater than all earlier ids from this JVM
	 */
	public UUID next() {
		long now = System.currentTimeMillis() << COUNTER_BITS;
		// If the counter overflows or the clock is set back, the timestamp runs ahead of
		// the clock, so that ids keep increasing.
		long next = lastTimestampAndCounter.updateAndGet((before) -> Math.max(before + 1, now));
		long most = ((next >>> COUNTER_BITS) << 16) | VERSION | (next & COUNTER_MASK);
		long least = VARIANT | (this.random.nextLong() >>> 2);
		return new UUID(most, least);
	}

}
