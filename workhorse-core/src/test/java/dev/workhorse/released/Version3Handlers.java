package dev.workhorse.released;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * The handlers that only dumps of schema version 3 and later need. This class is also
 * compiled against those releases.
 */
final class Version3Handlers {

	private static final Duration HOUR = StoredRequests.HOUR;

	private Version3Handlers() {
	}

	/**
	 * Add the handlers and their queues.
	 * @param version the value of each step, so that a result shows who took the step
	 */
	static WorkhorseBuilder addTo(WorkhorseBuilder builder, String version) {
		builder.handler(postponed("postponing", version, RetryLaterException.withoutAttempt("Come back later", HOUR)));
		builder.handler(postponed("pausing", version, RetryLaterException.pausingQueue("Slow down", HOUR)));
		builder.handler(HandlerDefinition.of("booking", Object.class, (payload, job) -> {
			job.checkpoint("reserve", String.class, () -> version);
			throw withoutStackTrace(new PermanentFailureException("The hotel is full"));
		}));
		builder.handler(HandlerDefinition.of("booking", Map.class, (payload, job) -> undo(payload, job, version))
			.asFailureHandler());
		builder.handler(HandlerDefinition.of("asking", Object.class,
				(payload, job) -> job.awaitSignal("answer", Answer.class, Duration.ofDays(1)).toString()));
		List.of("throttled", "broken", "maintained").forEach((queue) -> builder.workOn(queue, 1));
		return builder.pauseAfterFailures("broken", 1);
	}

	private static HandlerDefinition postponed(String type, String version, RetryLaterException inRelease) {
		return HandlerDefinition.of(type, Object.class, (payload, job) -> {
			if (version.equals("release")) {
				throw withoutStackTrace(inRelease);
			}
			return "attempt " + job.attempt() + " after " + job.postponements() + " postponement";
		});
	}

	private static String undo(Map<?, ?> payload, JobContext job, String version) {
		if (payload.containsValue("compensating")) {
			job.sleep("nap", HOUR);
		}
		JobFailure failure = Objects.requireNonNull(job.failure());
		failure.compensated();
		return failure.step("reserve", String.class).orElseThrow() + " undone by " + version;
	}

	private static RuntimeException withoutStackTrace(RuntimeException failure) {
		failure.setStackTrace(new StackTraceElement[0]);
		return failure;
	}

	record Answer(boolean approved) {

	}

}
