package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.sql.SchemaJdbc;
import org.jspecify.annotations.Nullable;

/**
 * Lets the dispatcher begin its transaction just before an occurrence is due and commit
 * it on time. Code that runs so rarely is slow: its statements are often planned anew,
 * and the JVM has not compiled it.
 */
final class HeadStart {

	static final Duration LENGTH = Duration.ofMillis(40);

	/** A head start keeps a connection, so only one store at a time gets it. */
	private static final Semaphore PERMIT = new Semaphore(1);

	/** When the next occurrence is due, in terms of {@link NodeClock}. */
	private @Nullable Long dueAt;

	/**
	 * Note that an occurrence is due after a delay.
	 * @return how long until the dispatcher should begin
	 */
	synchronized Duration expect(Duration delay) {
		long now = NodeClock.nanos();
		if (this.dueAt == null || delay.toNanos() < this.dueAt - now) {
			this.dueAt = now + delay.toNanos();
		}
		return (delay.compareTo(LENGTH) > 0) ? delay.minus(LENGTH) : delay;
	}

	/**
	 * Return the time until the earliest expected occurrence, if any, and forget it.
	 */
	synchronized @Nullable Duration take() {
		Long at = this.dueAt;
		this.dueAt = null;
		return (at != null) ? Duration.ofNanos(Math.max(0, at - NodeClock.nanos())) : null;
	}

	/**
	 * Run work that ends with {@link #awaitClock}.
	 * @return its result, or nothing if it has to wait for the usual round
	 */
	static <T> List<T> attempt(Supplier<List<T>> work) {
		if (!PERMIT.tryAcquire()) {
			return List.of();
		}
		try {
			return work.get();
		}
		catch (NotDueException ex) {
			return List.of();
		}
		finally {
			PERMIT.release();
		}
	}

	/**
	 * Wait until the database's clock reaches a time. Rolls the work back if it does not,
	 * as when the clock was set back or stopped.
	 */
	static void awaitClock(SchemaJdbc jdbc, Instant time) {
		Duration left = Duration.between(jdbc.now(), time);
		if (left.isNegative()) {
			return;
		}
		long end = System.nanoTime() + Math.min(left.toNanos(), LENGTH.toNanos());
		while (end - System.nanoTime() > 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
		if (jdbc.now().isBefore(time)) {
			throw new NotDueException();
		}
	}

	private static final class NotDueException extends RuntimeException {

	}

}
