package dev.workhorse.internal.crash;

import java.util.function.IntSupplier;

import dev.workhorse.handler.JobContext;
import org.jspecify.annotations.Nullable;

/**
 * Lets a crash test cut off the handlers that a manual node calls on this thread. No
 * result of a crashed call is recorded, and its jobs lose their leases. A worker never
 * looks for a hook.
 */
public abstract class CrashHook {

	private static final ThreadLocal<@Nullable CrashHook> OF_THREAD = new ThreadLocal<>();

	public static @Nullable CrashHook ofThread() {
		return OF_THREAD.get();
	}

	/**
	 * Apply this hook to the jobs that the given code runs on this thread.
	 */
	public final int during(IntSupplier work) {
		CrashHook outer = OF_THREAD.get();
		OF_THREAD.set(this);
		try {
			return work.getAsInt();
		}
		finally {
			OF_THREAD.set(outer);
		}
	}

	/**
	 * Make the call of a handler, with its interceptors and its transaction.
	 * @param job its job, or the first of its batch
	 * @param handler describes the handler, such as its method
	 * @return whether it has ended without a crash
	 */
	public abstract boolean survives(JobContext job, String handler, Runnable call);

	/**
	 * Pass the point at which the work of a step is done, and its value is not stored.
	 */
	public abstract void afterWork(String step);

	/**
	 * Pass the point at which the handler has ended, and its result is not stored.
	 */
	public abstract void afterHandler();

	/**
	 * Whether the current call has crashed, and is only unwinding.
	 */
	public abstract boolean hasCrashed();

}
