package dev.workhorse.testsupport;

import java.time.Duration;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * The Awaitility settings that the tests share.
 */
public final class Polling {

	/**
	 * The default timeout, long enough for a busy machine.
	 */
	public static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static final Duration INTERVAL = Duration.ofMillis(10);

	private static final Duration MAX_INTERVAL = Duration.ofMillis(50);

	private Polling() {
	}

	/**
	 * Starts a wait that polls on the calling thread, so the condition sees the caller's
	 * transaction. Uncaught exceptions on other threads do not end the wait, because many
	 * tests provoke them.
	 * @param description what is awaited, for the failure message
	 * @return the factory to pass the condition to
	 */
	public static ConditionFactory await(String description) {
		return Awaitility.await(description)
			.pollInSameThread()
			.dontCatchUncaughtExceptions()
			.pollDelay(Duration.ZERO)
			.pollInterval(Polling::interval)
			.atMost(TIMEOUT);
	}

	/**
	 * A long wait polls less often, or its queries would slow down what it waits for.
	 */
	private static Duration interval(int polls, Duration previous) {
		return Duration.ofMillis(Math.min(INTERVAL.toMillis() + polls / 10, MAX_INTERVAL.toMillis()));
	}

}
