package dev.workhorse.handler;

/**
 * Exits a waiting handler, so that it holds no thread. The attempt resumes later from the
 * top of the handler. If you catch {@code Throwable} around a step of a
 * {@link JobContext}, rethrow this error, or the job fails.
 */
public abstract class SuspendExecution extends Error {

	/**
	 * Create a suspension without a stack trace.
	 * @param message what the handler waits for
	 */
	protected SuspendExecution(String message) {
		super(message, null, false, false);
	}

}
