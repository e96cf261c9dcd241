package dev.workhorse.internal.loop;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Runs the rounds of a {@link Loop} on a dedicated thread, which waits on the loop's
 * monitor. An executor would be simpler, but needs memory to schedule and to wait, so a
 * full heap can end its threads and lose its tasks.
 */
final class OwnThread {

	private final Loop loop;

	/** Written under the loop's monitor; {@code null} until the first start. */
	private @Nullable Thread thread;

	OwnThread(Loop loop) {
		this.loop = loop;
	}

	/**
	 * Start a new thread. The caller holds the loop's monitor.
	 */
	void start(String name, boolean daemon) {
		this.thread = SharedThreads.newThread(name, this::run);
		this.thread.setDaemon(daemon);
		this.thread.start();
	}

	boolean hasEnded() {
		return this.thread != null && !this.thread.isAlive();
	}

	private void run() {
		while (awaitNextRound()) {
			this.loop.runRound();
		}
		if (!this.loop.isRunning()) {
			this.loop.runLastWork();
		}
	}

	/**
	 * Wait until a round is due.
	 * @return false if this thread must end instead
	 */
	private boolean awaitNextRound() {
		synchronized (this.loop) {
			while (isActiveLoopThread() && this.loop.nextRoundDue() - System.nanoTime() > 0) {
				try {
					TimeUnit.NANOSECONDS.timedWait(this.loop, this.loop.nextRoundDue() - System.nanoTime());
				}
				catch (InterruptedException | OutOfMemoryError ex) {
					// Ignore the interrupt, because only stop() may end the loop. An
					// application's listener may have left the thread interrupted.
				}
			}
			if (isActiveLoopThread()) {
				this.loop.clearWakeUps();
			}
			return isActiveLoopThread();
		}
	}

	// A thread that took too long to stop may still run after a restart has replaced it.
	private boolean isActiveLoopThread() {
		return this.loop.isRunning() && Thread.currentThread().equals(this.thread);
	}

	/**
	 * Wait for the thread of a stopped loop to end, and interrupt it at the deadline.
	 */
	void awaitEnd(Deadline deadline) {
		Thread stopping = this.thread;
		if (stopping == null) {
			return;
		}
		try {
			do {
				stopping.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline.nextWaitNanos())));
			}
			while (stopping.isAlive() && !deadline.hasPassed());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (stopping.isAlive()) {
			this.loop.abandonLastWork();
			stopping.interrupt();
		}
	}

}
