package dev.workhorse.internal.loop;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Creates the executors on which the loops and timers of several job stores run.
 */
public final class SharedThreads {

	private SharedThreads() {
	}

	/**
	 * Create an executor that starts its threads on demand, and ignores tasks once it is
	 * shut down.
	 */
	public static ScheduledExecutorService create(String name, int threads) {
		ThreadFactory factory = (task) -> newThread(name, task);
		ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(threads, factory,
				new ThreadPoolExecutor.DiscardPolicy());
		executor.setRemoveOnCancelPolicy(true);
		return executor;
	}

	/**
	 * Create a daemon thread that does not inherit the tenant of the current one.
	 */
	public static Thread newThread(String name, Runnable task) {
		Thread thread = new Thread(null, task, "workhorse-" + name, 0, false);
		thread.setDaemon(true);
		return thread;
	}

}
