package dev.workhorse.internal.durable;

import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.internal.observation.Causes;

/**
 * Tracks the waits of one attempt that timed out or met a failed child, and whether the
 * handler went on without them. A retry of the dead letter repeats only the waits that
 * stopped the handler. Those are the waits whose exceptions are among the causes of the
 * handler's error, and the waits that no other step followed. Synchronized, because a
 * timeout ends the attempt on another thread.
 */
final class FailedWaits {

	private final List<Failure> failures = new ArrayList<>();

	/**
	 * How many of the first entries in {@link #failures} the handler has continued past,
	 * by reaching a further step.
	 */
	private int failuresContinuedPast;

	/**
	 * Record that a wait has timed out or found a failed child, and return the exception
	 * for the caller to throw to the handler.
	 */
	synchronized <X extends RuntimeException> X add(StepKind kind, List<String> steps, X exception) {
		this.failures.add(new Failure(kind, steps, exception));
		return exception;
	}

	/**
	 * Record that the handler has continued past all waits that have failed so far.
	 * Called when it reaches any step except a wait for child jobs.
	 */
	synchronized void markHandlerContinued() {
		this.failuresContinuedPast = this.failures.size();
	}

	/**
	 * Add to the JSON of an attempt's error which failed waits the handler caught, and
	 * which child jobs made it fail. The SQL functions {@code wait_was_caught}, {@code
	 * fatal_children} and {@code failed_at_child} read these JSON members.
	 * @param error the exception that ended the attempt
	 * @param stored the JSON of the error, to which the members are added
	 */
	synchronized void addToErrorJson(Throwable error, ObjectNode stored) {
		if (this.failures.isEmpty()) {
			return;
		}
		ArrayNode caught = stored.putArray("caughtWaits");
		ArrayNode fatal = stored.putArray("fatalChildren");
		boolean failedAtChild = false;
		for (int i = 0; i < this.failures.size(); i++) {
			Failure failure = this.failures.get(i);
			boolean rethrown = Causes.isOrWraps(error, failure.exception());
			if (i < this.failuresContinuedPast && !rethrown) {
				failure.steps().forEach(caught::add);
				continue;
			}
			failedAtChild |= failure.kind() == StepKind.CHILD;
			if (rethrown && failure.exception() instanceof ChildFailedException) {
				failure.steps().forEach(fatal::add);
			}
		}
		stored.put("failedAtChild", failedAtChild);
	}

	private record Failure(StepKind kind, List<String> steps, RuntimeException exception) {
	}

}
