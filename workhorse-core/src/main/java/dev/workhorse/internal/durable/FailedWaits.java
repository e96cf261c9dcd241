package dev.workhorse.internal.durable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.handler.ChildFailedException;

/**
 * Tracks the waits of one attempt that timed out or met a failed child, and whether the
 * handler went on without them. A retry of the dead letter repeats only the waits that
 * stopped the handler. Synchronized, because a timeout ends the attempt on another
 * thread.
 */
public final class FailedWaits {

	private static final int MAX_CAUSES = 20;

	private final List<Failure> failures = new ArrayList<>();

	/** How many of the failures were followed by another step. */
	private int passed;

	/** How many of the failures were followed by a step other than a checkpoint. */
	private int leftBehind;

	/**
	 * Note an exception that is about to be thrown to the handler.
	 */
	synchronized <X extends RuntimeException> X add(StepKind kind, List<String> steps, X exception) {
		this.failures.add(new Failure(kind, steps, exception));
		return exception;
	}

	/**
	 * Note that the handler reached a step other than a checkpoint or a wait for
	 * children.
	 */
	synchronized void moveOn() {
		this.passed = this.failures.size();
		this.leftBehind = this.passed;
	}

	/**
	 * Note that the handler reached a checkpoint, which may only report a failure.
	 */
	synchronized void reachCheckpoint() {
		this.passed = this.failures.size();
	}

	/**
	 * Add the members to an attempt's stored error that the SQL functions
	 * {@code wait_was_caught}, {@code fatal_children} and {@code failed_at_child} read.
	 * @param error the exception that ended the attempt
	 * @param stored its stored form
	 */
	public synchronized void describe(Throwable error, ObjectNode stored) {
		if (this.failures.isEmpty()) {
			return;
		}
		ArrayNode caught = stored.putArray("caughtWaits");
		ArrayNode fatal = stored.putArray("fatalChildren");
		boolean failedAtChild = false;
		for (int i = 0; i < this.failures.size(); i++) {
			Failure failure = this.failures.get(i);
			boolean caused = failure.caused(error);
			boolean childFailed = failure.exception() instanceof ChildFailedException;
			if (childFailed && (caused || (i >= this.leftBehind && failure.wasReplacedBy(error)))) {
				failure.steps().forEach(fatal::add);
				failedAtChild = true;
			}
			else if (i < this.passed && !caused) {
				failure.steps().forEach(caught::add);
			}
			else if (failure.kind() == StepKind.CHILD) {
				failedAtChild = true;
			}
		}
		stored.put("failedAtChild", failedAtChild);
	}

	private record Failure(StepKind kind, List<String> steps, RuntimeException exception) {

		/**
		 * Whether the method that waited, or a caller of it, threw an exception of its
		 * own. An error from any other method means that a fallback failed, and the child
		 * must not run in addition to that fallback.
		 */
		boolean wasReplacedBy(Throwable error) {
			try {
				StackTraceElement[] thrown = error.getStackTrace();
				return error.getCause() == null && thrown.length > 0
						&& Arrays.stream(this.exception.getStackTrace())
							.anyMatch((frame) -> frame.getClassName().equals(thrown[0].getClassName())
									&& frame.getMethodName().equals(thrown[0].getMethodName()));
			}
			catch (Throwable ex) {
				// The error's methods are application code and must not break the worker.
				return false;
			}
		}

		boolean caused(Throwable error) {
			try {
				Throwable cause = error;
				for (int i = 0; cause != null && cause != this.exception && i < MAX_CAUSES; i++) {
					cause = cause.getCause();
				}
				return cause == this.exception;
			}
			catch (Throwable ex) {
				// getCause() is application code and must not break the worker.
				return false;
			}
		}

	}

}
