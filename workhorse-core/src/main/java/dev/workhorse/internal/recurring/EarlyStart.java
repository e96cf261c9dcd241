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
 * Lets the recurring dispatcher begin its transaction shortly before a run of a recurring
 * job is due, and commit exactly on time. This hides the slowness of code that runs
 * rarely: its statements are often planned again, and the JVM has not compiled it.
 */
final class EarlyStart {

	/**
	 * How long before a recurring job's run is due the transaction that creates its job
	 * begins.
	 */
	static final Duration LEAD_TIME = Duration.ofMillis(40);

	/**
	 * Allows only one job store at a time to create jobs ahead of their due time, because
	 * doing so holds a connection until they are due.
	 */
	private static final Semaphore EARLY_START_PERMIT = new Semaphore(1);

	/**
	 * When the next run of a recurring job is due, in terms of {@link NodeClock};
	 * {@code null} if none is expected.
	 */
	private @Nullable Long nextDueAtNanos;

	/**
	 * Note that a run of a recurring job is due after a delay.
	 * @return how long until the dispatcher should begin to create its job
	 */
	synchronized Duration registerRunDueIn(Duration delay) {
		long now = NodeClock.nanos();
		if (this.nextDueAtNanos == null || delay.toNanos() < this.nextDueAtNanos - now) {
			this.nextDueAtNanos = now + delay.toNanos();
		}
		return (delay.compareTo(LEAD_TIME) > 0) ? delay.minus(LEAD_TIME) : delay;
	}

	/**
	 * Return the time until the earliest run that was passed to
	 * {@link #registerRunDueIn}, and forget that run. Returns {@code null} if none is
	 * expected.
	 */
	synchronized @Nullable Duration takeTimeUntilDue() {
		Long at = this.nextDueAtNanos;
		this.nextDueAtNanos = null;
		return (at != null) ? Duration.ofNanos(Math.max(0, at - NodeClock.nanos())) : null;
	}

	/**
	 * Run work that creates jobs shortly before they are due, and that ends with
	 * {@link #awaitDatabaseTime}.
	 * @return the work's result, or an empty list if another early start is under way or
	 * the due time did not arrive. The jobs are then created normally, once they are due.
	 */
	static <T> List<T> tryEarlyStart(Supplier<List<T>> work) {
		if (!EARLY_START_PERMIT.tryAcquire()) {
			return List.of();
		}
		try {
			return work.get();
		}
		catch (NotDueException ex) {
			return List.of();
		}
		finally {
			EARLY_START_PERMIT.release();
		}
	}

	/**
	 * Wait until the database's clock reaches the given time. If the clock does not get
	 * there, as when it was set back or stopped, throw to roll back the transaction.
	 */
	static void awaitDatabaseTime(SchemaJdbc jdbc, Instant time) {
		Duration left = Duration.between(jdbc.now(), time);
		if (left.isNegative()) {
			return;
		}
		long end = System.nanoTime() + Math.min(left.toNanos(), LEAD_TIME.toNanos());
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
