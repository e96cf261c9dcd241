package dev.workhorse.handler;

/**
 * Exits a waiting handler, so that it holds no thread. The attempt resumes later from the
 * top of the handler. If you catch {@code Throwable} around a step of a
 * {@link JobContext}, rethrow this error, or the job fails.
 * <p>
 * Around advice on the handler sees a return of {@code null} instead if {@code
 * workhorse.advice.hide-waits-from} names it. Without that property, Workhorse chooses
 * the advice that seems to catch {@code Throwable}, and logs each guess. A fallback
 * cannot complete a job that has already waited. Advice on other beans that wait must not
 * catch this error.
 * <p>
 * A deadline that passes during a wait fails the job, and an execution timeout restarts
 * after each wait. Reusing a name for another kind of step throws
 * {@link StepMismatchException}, and so does a loop that reaches a finished sleep more
 * than ten times without a new step. Do not take a step in {@code REQUIRES_NEW} inside a
 * transaction that has taken one.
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
