package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The time until which a thread blocks. A test that moves the {@link NodeClock} forward
 * brings it closer, but stopping that clock does not delay it, so no test can make a wait
 * endless.
 */
public final class Deadline {

	/**
	 * The longest time that a thread blocks before it checks the deadline again. A test
	 * that moves the clock forward wakes no thread, so threads must check regularly.
	 */
	private static final Duration MAX_WAIT_BETWEEN_CHECKS = Duration.ofMillis(50);

	private final long dueAtNanos;

	private Deadline(long time) {
		this.dueAtNanos = time;
	}

	public static Deadline after(Duration delay) {
		return new Deadline(NodeClock.runningNanos() + delay.toNanos());
	}

	/**
	 * Create a deadline from a value of {@link System#nanoTime()}.
	 */
	static Deadline at(long nanoTime) {
		return after(Duration.ofNanos(nanoTime - System.nanoTime()));
	}

	public Deadline plus(Duration delay) {
		return new Deadline(this.dueAtNanos + delay.toNanos());
	}

	/**
	 * This deadline, or the end of a delay from now if that is earlier.
	 */
	public Deadline atMostFromNow(Duration delay) {
		return (nanosLeft() > delay.toNanos()) ? after(delay) : this;
	}

	public boolean hasPassed() {
		return nanosLeft() <= 0;
	}

	/**
	 * How long a thread may block before it checks this deadline again.
	 */
	public long nextWaitNanos() {
		return Math.min(nanosLeft(), MAX_WAIT_BETWEEN_CHECKS.toNanos());
	}

	/**
	 * Block for a moment between two tries, unless this deadline has passed. An interrupt
	 * does not end the tries, and stays set.
	 * @return whether to try again
	 */
	public boolean pauseBeforeNextTry() {
		if (hasPassed()) {
			return false;
		}
		boolean interrupted = Thread.interrupted();
		LockSupport.parkNanos(nextWaitNanos());
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
		return true;
	}

	/**
	 * This deadline in terms of {@link System#nanoTime()}, as of now.
	 */
	public long toNanoTime() {
		return System.nanoTime() + nanosLeft();
	}

	private long nanosLeft() {
		return this.dueAtNanos - NodeClock.runningNanos();
	}

}
