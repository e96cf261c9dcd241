package dev.workhorse.internal.workflow;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import dev.workhorse.internal.loop.SharedThreads;

/**
 * The threads that complete the futures of {@code awaitAsync} and run the stages of their
 * callers. {@code CompletableFuture} by itself starts a thread for each on a machine with
 * two processors. It is a fork-join pool, which replaces a thread that joins another
 * future, so stages that wait for further results cannot deadlock.
 */
final class ResultThreads {

	private static final int PARALLELISM = 16;

	/** Beyond this, a {@code join} throws, as it does in the common pool. */
	private static final int MAX_THREADS = PARALLELISM + 256;

	/** Has no threads while it is idle, and so needs no shutdown. */
	static final Executor EXECUTOR = new ForkJoinPool(PARALLELISM, ResultThreads::newThread, null, true, 0, MAX_THREADS,
			1, null, 5, TimeUnit.SECONDS);

	private ResultThreads() {
	}

	// A worker inherits the thread-locals of its creator, so it gets one that has none.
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
