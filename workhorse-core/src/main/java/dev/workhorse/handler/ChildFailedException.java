package dev.workhorse.handler;

import java.util.UUID;

import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown to a handler that awaits a child job which did not succeed, or whose result was
 * deleted by an erasure of the child's data. Every later attempt gets the same exception.
 * <p>
 * {@code awaitAll} waits for all children, and adds further failures as suppressed
 * exceptions. A child is not stopped when a wait for it times out.
 */
public class ChildFailedException extends WorkhorseException {

	/** How the child ended. */
	private final Child child;

	/**
	 * Create the exception.
	 * @param child how the child ended
	 */
	public ChildFailedException(Child child) {
		super(PrintableText.of("Child '%s' (job %s) %s%s; catch this exception to continue without it"
			.formatted(child.name(), child.jobId(), child.end(), describe(child))));
		this.child = child;
	}

	private static String describe(Child child) {
		if (child.end().equals("erased")) {
			return ", so its result is gone";
		}
		String type = (child.errorType() != null) ? child.errorType() + ": " : "";
		return (child.errorMessage() != null) ? ": " + type + child.errorMessage() : "";
	}

	/**
	 * How the child ended.
	 * @return the child
	 */
	public Child child() {
		return this.child;
	}

	/**
	 * A child that did not succeed.
	 *
	 * @param name the name that the parent gave the child
	 * @param jobId its job
	 * @param end {@code failed}, {@code cancelled}, {@code purged}, or {@code erased} if
	 * it succeeded but its result was deleted by an erasure of its data
	 * @param errorType the class of the exception that failed it, {@code null} if there
	 * was none
	 * @param errorMessage the message of that exception, or why it was cancelled
	 */
	public record Child(String name, UUID jobId, String end, @Nullable String errorType,
			@Nullable String errorMessage) {

	}

}
