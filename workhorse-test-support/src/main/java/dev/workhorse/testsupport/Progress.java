package dev.workhorse.testsupport;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Tells a slow wait from a stuck one. A wait progresses while it sees values that it has
 * not seen before, or while work goes on in the background.
 */
final class Progress {

	/** Ends a wait that sees progress for ever, such as a job that keeps failing. */
	private static final int MAX_PATIENCES = 10;

	private final Set<Integer> seen = new HashSet<>();

	private final long halfOfPatience;

	private final Supplier<Object> background;

	private final LongSupplier nanoTime;

	private final long deadline;

	private long since;

	private @Nullable Object lastBackground;

	/**
	 * Starts to watch.
	 * @param patience how long nothing may change
	 * @param background describes the work done so far; only a quiet wait asks for it
	 * @param nanoTime the clock
	 */
	Progress(Duration patience, Supplier<Object> background, LongSupplier nanoTime) {
		this.halfOfPatience = patience.toNanos() / 2;
		this.background = background;
		this.nanoTime = nanoTime;
		this.since = nanoTime.getAsLong();
		this.deadline = this.since + MAX_PATIENCES * patience.toNanos();
	}

	void observe(String value) {
		if (this.seen.add(value.hashCode())) {
			this.since = this.nanoTime.getAsLong();
			this.lastBackground = null;
		}
	}

	boolean hasStopped() {
		if (this.nanoTime.getAsLong() - this.deadline >= 0) {
			return true;
		}
		if (this.nanoTime.getAsLong() - this.since < this.halfOfPatience) {
			return false;
		}
		Object previous = this.lastBackground;
		this.lastBackground = this.background.get();
		this.since = this.nanoTime.getAsLong();
		return this.lastBackground.equals(previous);
	}

}
