package dev.workhorse;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call cannot be routed to a job store that this node serves: no store is
 * current, the store is unknown or unavailable, or the connection goes to another
 * database. Also thrown when transactions are wired so that a rollback or a retry would
 * give a wrong result. The call has changed nothing.
 */
public final class JobStoreException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param message the problem and the next step
	 * @param cause the cause, if any
	 */
	public JobStoreException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
