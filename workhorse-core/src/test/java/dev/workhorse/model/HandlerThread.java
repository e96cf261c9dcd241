package dev.workhorse.model;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

import dev.workhorse.handler.JobContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs an attempt on its own thread, in turns with the test's thread. The handler does
 * only what it is told, and ignores interrupts like one that is blocked on a socket.
 */
final class HandlerThread {

	private static final ThreadLocal<HandlerThread> CURRENT = new ThreadLocal<>();

	private static final Executor THREADS = Executors.newCachedThreadPool((task) -> {
		Thread thread = new Thread(task, "model-handler");
		thread.setDaemon(true);
		return thread;
	});

	private final Semaphore handlersTurn = new Semaphore(0);

	private final Semaphore testsTurn = new Semaphore(0);

	private @Nullable Function<JobContext, ?> command;

	private @Nullable Object answer;

	private @Nullable Integer payload;

	private @Nullable RuntimeException workerFailure;

	private boolean running;

	static Integer handle(Integer payload, JobContext context) {
		CURRENT.get().obey(payload, context);
		return payload;
	}

	static boolean isCurrent() {
		return CURRENT.get() != null;
	}

	private void obey(Integer payload, JobContext context) {
		this.payload = payload;
		this.running = true;
		try {
			while (awaitCommand()) {
				this.answer = this.command.apply(context);
			}
		}
		catch (RuntimeException | Error ex) {
			this.answer = ex;
			throw ex;
		}
		finally {
			this.running = false;
		}
	}

	private boolean awaitCommand() {
		this.testsTurn.release();
		this.handlersTurn.acquireUninterruptibly();
		Thread.interrupted();
		return this.command != null;
	}

	/**
	 * Run the worker's code until it calls the handler.
	 * @return the payload, or null if the worker did not call the handler
	 */
	@Nullable Integer start(Runnable attempt) {
		THREADS.execute(() -> {
			CURRENT.set(this);
			try {
				attempt.run();
			}
			catch (RuntimeException ex) {
				this.workerFailure = ex;
			}
			finally {
				this.testsTurn.release();
			}
		});
		awaitHandler();
		return this.payload;
	}

	/**
	 * Let the handler run a command, or return if there is none.
	 * @return the command's value, or what it threw, which also ends the handler
	 */
	@Nullable Object perform(@Nullable Function<JobContext, ?> command) {
		this.command = command;
		this.handlersTurn.release();
		awaitHandler();
		return this.answer;
	}

	void fail(RuntimeException failure) {
		perform((context) -> {
			throw failure;
		});
	}

	private void awaitHandler() {
		this.testsTurn.acquireUninterruptibly();
		if (this.workerFailure != null) {
			throw this.workerFailure;
		}
	}

	boolean isRunning() {
		return this.running;
	}

}
