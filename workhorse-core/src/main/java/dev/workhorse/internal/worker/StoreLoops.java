package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.loop.LoopHost;
import dev.workhorse.internal.wakeup.Idleness;
import org.slf4j.MDC;

/**
 * Puts the loops of one of several job stores on shared threads, and slows them down
 * while the store is idle.
 *
 * @param store the name of the store
 * @param idleness tells whether the store is idle
 */
public record StoreLoops(String store, Idleness idleness) {

	/** The entry of the logging context that names the store. */
	public static final String MDC_KEY = "workhorse.store";

	/** How many times longer an idle store waits between polls and between clean-ups. */
	public static final int IDLE_WAIT_MULTIPLIER = 30;

	public void runOnSharedThreads(Loop loop, ScheduledExecutorService threads) {
		loop.runOn(loopHostOn(threads));
	}

	public LoopHost loopHostOn(ScheduledExecutorService threads) {
		return new LoopHost() {

			@Override
			public Future<?> schedule(Runnable round, long delayNanos) {
				return threads.schedule(() -> runWithStoreInMdc(round), delayNanos, TimeUnit.NANOSECONDS);
			}

			@Override
			public String describe(String loop) {
				return "%s of job store '%s'".formatted(loop, store());
			}

		};
	}

	private void runWithStoreInMdc(Runnable round) {
		try {
			MDC.put(MDC_KEY, this.store);
		}
		catch (OutOfMemoryError ex) {
			// Go on without the MDC entry. The loop's iteration must run, because it
			// schedules the next one.
		}
		try {
			round.run();
		}
		finally {
			MDC.remove(MDC_KEY);
		}
	}

	/**
	 * Lengthen the regular wait of a loop while the store is idle. Any other wait that
	 * the loop asks for, such as a retry, stays as it is.
	 */
	public void slowDown(Loop loop, Duration regular, int factor) {
		loop.adjustWaits((wait) -> (wait.equals(regular) && this.idleness.maySlowDownPolling())
				? wait.multipliedBy(factor) : wait);
		this.idleness.onActive(() -> loop.wake(regular));
	}

}
