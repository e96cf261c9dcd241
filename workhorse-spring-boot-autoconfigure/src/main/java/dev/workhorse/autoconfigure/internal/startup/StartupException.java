package dev.workhorse.autoconfigure.internal.startup;

import dev.workhorse.WorkhorseException;
import org.jspecify.annotations.Nullable;

/**
 * The application cannot start the way it is, and this is what to do about it.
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
	 * Explain what the core refuses. By convention its messages end with the next step,
	 * after a semicolon.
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
