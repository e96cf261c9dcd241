package dev.workhorse.autoconfigure.internal.startup;

import dev.workhorse.WorkhorseException;
import org.jspecify.annotations.Nullable;

/**
 * A configuration error that prevents the application from starting. It carries a
 * description of the problem, and the action that fixes it.
 */
public final class StartupException extends IllegalStateException {

	private final String description;

	private final String action;

	public StartupException(String description, String action, @Nullable Throwable cause) {
		super(description + "; " + action, cause);
		this.description = description;
		this.action = action;
	}

	/**
	 * Convert an exception of the core by splitting its message into description and
	 * action. By convention, the core's messages end with the next step, after a
	 * semicolon.
	 */
	public static StartupException of(WorkhorseException ex) {
		String message = String.valueOf(ex.getMessage());
		int step = message.lastIndexOf("; ");
		return (step > 0) ? new StartupException(message.substring(0, step), message.substring(step + 2), ex)
				: new StartupException(message, "check the job database", ex);
	}

	String description() {
		return this.description;
	}

	String action() {
		return this.action;
	}

}
