package dev.workhorse.autoconfigure.internal.endpoint.store;

import dev.workhorse.internal.operations.attention.Advice;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.operations.Issue;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of an issue's {@link Advice}.
 *
 * @param facts why the step applies
 * @param step what to do now
 * @param more later steps and rare cases
 * @param remedy the action that takes the step, unless the issue's kind implies it
 */
record AdviceDescriptor(String facts, String step, String more, @Nullable String remedy) {

	static AdviceDescriptor of(Issue issue) {
		return issue.details(Advice.class)
			.map((advice) -> new AdviceDescriptor(advice.facts(), advice.step(), advice.more(), remedy(advice.kind())))
			.orElseGet(() -> new AdviceDescriptor("", issue.nextStep(), "", null));
	}

	private static @Nullable String remedy(NextStep step) {
		return switch (step) {
			case TAKE_TURNS -> "take-turns";
			case FAILING_KEY, HANGING_KEY, FLOODING_TYPE -> "pause";
			case FAILING_KEY_PAUSED -> "resume";
			case HANGING_KEY_PAUSED -> "abort";
			case SICK_NODE -> "look-at-node";
			case SICK_NODE_GONE -> "run-again";
			case LATE, LIMIT_REACHED, RATE_USED_UP -> "raise-limit";
			case SUBSCRIBER_GONE -> "end-subscription";
			default -> null;
		};
	}

}
