package dev.workhorse.internal.setup;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Runs a task once, when a worker has run for a minute. It has no thread or timer: the
 * periodic checks of the job stores ask it whether the minute is over.
 */
public final class FirstMinute {

	private static final long NANOS = Duration.ofMinutes(1).toNanos();

	private final LongSupplier clock;

	private final AtomicBoolean pending = new AtomicBoolean();

	private volatile long start;

	private volatile Consumer<@Nullable String> task = (store) -> {
	};

	/**
	 * Create an instance.
	 * @param clock reads a time in nanoseconds
	 */
	public FirstMinute(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Set the task. It gets the name of the job store that was the first to ask, or
	 * {@code null} for the application's single store.
	 */
	public void whenOver(Consumer<@Nullable String> task) {
		this.task = task;
	}

	public void begin() {
		this.start = this.clock.getAsLong();
		this.pending.set(true);
	}

	public void runTaskIfOver(@Nullable String store) {
		if (this.clock.getAsLong() - this.start >= NANOS && this.pending.compareAndSet(true, false)) {
			this.task.accept(store);
		}
	}

}
