package dev.workhorse.internal.crash;

import java.util.function.IntSupplier;

import dev.workhorse.handler.JobContext;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test simulate a crash in the middle of a handler, when the test runs jobs
 * manually on its own thread. No result of a crashed call is recorded, and its jobs lose
 * their leases. Background workers ignore this hook.
 */
public abstract class CrashHook {

	private static final ThreadLocal<@Nullable CrashHook> HOOK_OF_THREAD = new ThreadLocal<>();

	/**
	 * The hook that a test has installed on the current thread, or {@code null}.
	 */
	public static @Nullable CrashHook ofThread() {
		return HOOK_OF_THREAD.get();
	}

	/**
	 * Apply this hook to the jobs that the given code runs on this thread.
	 */
	public final int runWithHookInstalled(IntSupplier work) {
		CrashHook outer = HOOK_OF_THREAD.get();
		HOOK_OF_THREAD.set(this);
		try {
			return work.getAsInt();
		}
		finally {
			HOOK_OF_THREAD.set(outer);
		}
	}

	/**
	 * Run a handler, including its interceptors and its transaction, and possibly
	 * simulate a crash during the call.
	 * @param job the handler's job, or the first job of its batch
	 * @param handler describes the handler, such as its method
	 * @return whether the call ended without a simulated crash
	 */
	public abstract boolean survives(JobContext job, String handler, Runnable call);

	/**
	 * Called after the code of a checkpoint or effect has run, and before its value is
	 * stored. A test can simulate a crash here.
	 */
	public abstract void afterWork(String step);

	/**
	 * Called after the handler has ended, and before its result is stored. A test can
	 * simulate a crash here.
	 */
	public abstract void afterHandler();

	/**
	 * Whether a crash was simulated in the current handler call, whose stack is now
	 * unwinding.
	 */
	public abstract boolean hasCrashed();

}
