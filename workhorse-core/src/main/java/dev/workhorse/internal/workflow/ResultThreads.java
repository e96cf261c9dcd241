package dev.workhorse.internal.workflow;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import dev.workhorse.internal.loop.SharedThreads;

/**
 * The thread pool that completes the futures of {@code awaitAsync} and runs the callers'
 * dependent stages. On a machine with two processors, the default executor of
 * {@code CompletableFuture} would start a thread for each future. A fork-join pool adds a
 * thread when one blocks in {@code join}, so stages that wait for further results cannot
 * deadlock.
 */
final class ResultThreads {

	private static final int PARALLELISM = 16;

	/**
	 * The max number of threads. Beyond it, a {@code join} throws, as it does in the
	 * common pool.
	 */
	private static final int MAX_THREADS = PARALLELISM + 256;

	/**
	 * The pool. Its threads end when they are idle, so it needs no shutdown.
	 */
	static final Executor EXECUTOR = new ForkJoinPool(PARALLELISM, ResultThreads::newThread, null, true, 0, MAX_THREADS,
			1, null, 5, TimeUnit.SECONDS);

	private ResultThreads() {
	}

	// A new thread inherits the thread-locals of its creator, so create each pool thread
	// from a helper thread that has none.
	private static ForkJoinWorkerThread newThread(ForkJoinPool pool) {
		FutureTask<Worker> created = new FutureTask<>(() -> new Worker(pool));
		SharedThreads.newThread("results", created).start();
		boolean interrupted = false;
		try {
			while (true) {
				try {
					return created.get();
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("Could not create a thread for results", ex);
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	private static final class Worker extends ForkJoinWorkerThread {

		Worker(ForkJoinPool pool) {
			super(pool);
		}

		@Override
		protected void onStart() {
			setName("workhorse-results-" + getPoolIndex());
		}

	}

}
