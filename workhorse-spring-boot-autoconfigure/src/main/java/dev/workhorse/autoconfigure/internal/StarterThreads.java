package dev.workhorse.autoconfigure.internal;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Creates the starter's daemon threads. Like those of the core, they inherit the context
 * class loader, but no thread-locals such as the user or the tenant.
 */
public final class StarterThreads {

	private StarterThreads() {
	}

	/**
	 * Create a factory of daemon threads with the caller's context class loader.
	 * @param name the name of the threads, without the prefix
	 * @return the factory
	 */
	public static ThreadFactory factory(String name) {
		ClassLoader loader = Thread.currentThread().getContextClassLoader();
		return (task) -> {
			Thread thread = new Thread(null, task, "workhorse-" + name, 0, false);
			// newer JDKs would give this thread the system class loader
			thread.setContextClassLoader(loader);
			thread.setDaemon(true);
			return thread;
		};
	}

	/**
	 * Run a task that may hang. After the max wait it continues in the background.
	 * @param name the name of its thread, without the prefix
	 * @param maxWait how long to wait for it
	 * @param task the task
	 */
	public static void run(String name, Duration maxWait, Runnable task) {
		Thread thread = factory(name).newThread(task);
		thread.start();
		try {
			TimeUnit.NANOSECONDS.timedJoin(thread, maxWait.toNanos());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
