package dev.workhorse.internal.durable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.handler.StepMismatchException;
import org.jspecify.annotations.Nullable;

/**
 * Detects a handler that sleeps or waits in a loop under the same step name. Only the
 * first call with a name really waits, and later ones return at once, so the loop would
 * spin. Some repeats are legitimate: a retry inside the handler passes its sleeps again,
 * a loop with a new step in each round makes progress, and a handler may ask for the same
 * event wherever it needs the payload.
 */
final class RepeatedWaits {

	private static final int MAX_SLEEP_REPEATS = 10;

	private static final int MAX_EVENT_WAIT_REPEATS = 100_000;

	private static final String ADVICE = "give each wait its own name, for example by adding the loop's counter";

	private final UUID jobId;

	private final Map<String, Integer> timesReachedByWait = new HashMap<>();

	/**
	 * The names of the steps that the handler has reached since it first came to the same
	 * finished wait twice. {@code null} until that happens.
	 */
	private @Nullable Set<String> stepsSinceFirstRepeat;

	RepeatedWaits(UUID jobId) {
		this.jobId = jobId;
	}

	/**
	 * Record that the handler has reached a step. A new step name shows that a loop makes
	 * progress, so it resets the counts of repeated waits.
	 */
	void onStepReached(String name) {
		if (this.stepsSinceFirstRepeat != null && this.stepsSinceFirstRepeat.add(name)) {
			this.timesReachedByWait.clear();
		}
	}

	/**
	 * Count that the handler has reached a sleep or event wait that has already ended,
	 * and throw if it has reached the same one too often.
	 */
	void onFinishedWaitReached(Step wait) {
		int count = this.timesReachedByWait.merge(wait.name(), 1, Integer::sum);
		boolean sleep = wait.kind() == StepKind.SLEEP;
		if (count == 2 && this.stepsSinceFirstRepeat == null) {
			this.stepsSinceFirstRepeat = new HashSet<>(Set.of(wait.name()));
		}
		if (count > ((sleep) ? MAX_SLEEP_REPEATS : MAX_EVENT_WAIT_REPEATS)) {
			throw new StepMismatchException("Job %s reached the step '%s' %,d times, but it waits only once; %s"
				.formatted(this.jobId, wait.name(), count, ADVICE));
		}
	}

}
