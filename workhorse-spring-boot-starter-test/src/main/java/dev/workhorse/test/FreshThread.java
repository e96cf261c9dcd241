package dev.workhorse.test;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntSupplier;

/**
 * Runs work on a thread that has none of the test's thread-local state, such as its user,
 * request or tenant.
 */
final class FreshThread {

	private FreshThread() {
	}

	static int run(IntSupplier work) {
		FutureTask<Integer> task = new FutureTask<>(work::getAsInt);
		Thread thread = new Thread(null, task, "workhorse-tester", 0, false);
		thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
		thread.setDaemon(true);
		thread.start();
		boolean interrupted = false;
		try {
			while (true) {
				try {
					return task.get();
				}
				catch (InterruptedException ex) {
					// Pass the interrupt on but keep waiting, because the work may still
					// be using the test's connection.
					interrupted = true;
					thread.interrupt();
				}
			}
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof RuntimeException failure) ? failure : new IllegalStateException(ex);
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
