package dev.workhorse.internal.loop;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates all threads of a node. They inherit the context class loader of whoever starts
 * them, but no thread-locals such as the user or the tenant.
 */
public final class SharedThreads {

	private SharedThreads() {
	}

	/**
	 * Create an executor that starts its threads on demand, and ignores tasks once it is
	 * shut down.
	 */
	public static ScheduledExecutorService create(String name, int threads) {
		ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(threads, factory(name),
				new ThreadPoolExecutor.DiscardPolicy());
		executor.setRemoveOnCancelPolicy(true);
		return executor;
	}

	/**
	 * Create a factory of daemon threads. They get the context class loader of this
	 * method's caller, even if another thread uses the factory later.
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
	 * Create a daemon thread.
	 */
	public static Thread newThread(String name, Runnable task) {
		return factory(name).newThread(task);
	}

	/**
	 * Wrap a factory so that each call happens on a fresh thread. The threads that it
	 * creates then inherit no thread-locals, only the current context class loader.
	 */
	public static ThreadFactory withoutInheritance(ThreadFactory threads) {
		ThreadFactory parents = factory("thread-factory");
		return (task) -> CompletableFuture
			.supplyAsync(() -> Objects.requireNonNull(threads.newThread(task), "The factory returned no thread"),
					(creation) -> parents.newThread(creation).start())
			.join();
	}

	/**
	 * Run a task that may hang. After the deadline it continues in the background.
	 * @param deadline in terms of {@link System#nanoTime()}
	 */
	public static void runUntil(long deadline, String name, Runnable task) {
		Thread thread = newThread(name, task);
		thread.start();
		try {
			TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
