package dev.workhorse.testsupport;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * The Awaitility settings that the tests share.
 */
public final class Polling {

	/**
	 * How long a test waits for the next sign of progress, such as the result of one job.
	 */
	public static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("workhorse.test.patience", 60));

	private static final Duration INTERVAL = Duration.ofMillis(10);

	private static final Duration MAX_INTERVAL = Duration.ofMillis(50);

	private Polling() {
	}

	/**
	 * Starts a wait that polls on the calling thread, so the condition sees the caller's
	 * transaction. Uncaught exceptions on other threads do not end the wait, because many
	 * tests provoke them.
	 * <p>
	 * The wait fails after {@link #TIMEOUT} without progress: the condition has seen no
	 * new value, and no job has been added, ended or removed in any test database.
	 * Endless progress fails after ten times as long.
	 * @param description what is awaited, for the failure message
	 * @return the factory to pass the condition to
	 */
	public static ConditionFactory await(String description) {
		return await(description, TIMEOUT, TestDatabase::countJobs);
	}

	/**
	 * Starts a wait whose condition needs no description.
	 * @return the factory to pass the condition to
	 */
	public static ConditionFactory await() {
		return await("a condition");
	}

	static ConditionFactory await(String description, Duration patience, Supplier<Object> background) {
		Progress progress = new Progress(patience, background, System::nanoTime);
		AtomicReference<String> last = new AtomicReference<>("The condition has only thrown exceptions");
		return Awaitility.await(description)
			.pollInSameThread()
			.dontCatchUncaughtExceptions()
			.pollDelay(Duration.ZERO)
			.pollInterval(Polling::interval)
			.conditionEvaluationListener((condition) -> {
				last.set(condition.getDescription());
				progress.observe(condition.getDescription());
			})
			.failFast(() -> {
				if (progress.hasStopped()) {
					throw new AssertionError("Gave up waiting for %s. %s".formatted(description, last.get()));
				}
			})
			.forever();
	}

	/**
	 * A long wait polls less often, or its queries would slow down what it waits for.
	 */
	private static Duration interval(int polls, Duration previous) {
		return Duration.ofMillis(Math.min(INTERVAL.toMillis() + polls / 10, MAX_INTERVAL.toMillis()));
	}

}
