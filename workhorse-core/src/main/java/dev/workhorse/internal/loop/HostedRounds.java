package dev.workhorse.internal.loop;

import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * Runs the rounds of a {@link Loop} on the threads of a {@link LoopHost}, one round at a
 * time. Each round schedules the next one. The loop's monitor guards all fields, so
 * callers must be synchronized on the loop, except for {@link #awaitEnd}.
 */
final class HostedRounds {

	private final Loop loop;

	/** Null if the loop has its own thread. */
	private @Nullable LoopHost host;

	/** The next or current round; {@code null} before the start and after the stop. */
	private @Nullable Future<?> scheduledRound;

	/** The host's thread that runs the current round; {@code null} between rounds. */
	private @Nullable Thread roundThread;

	/**
	 * When the current iteration was due. While failed iterations are being retried, when
	 * the first of them was due.
	 */
	private long roundDueNanos;

	HostedRounds(Loop loop) {
		this.loop = loop;
	}

	void setHost(LoopHost host) {
		this.host = host;
	}

	/**
	 * Whether the loop runs on shared threads instead of a thread of its own.
	 */
	boolean hasHost() {
		return this.host != null;
	}

	/**
	 * Whether a shared thread is running an iteration of the loop right now.
	 */
	boolean isInRound() {
		return this.roundThread != null;
	}

	/**
	 * When the loop's current iteration was due or, during retries, the first failed one.
	 */
	long roundDueNanos() {
		return this.roundDueNanos;
	}

	/**
	 * Name the loop for log messages, in the words of its {@link LoopHost} if it has one.
	 */
	String describe(String loopName) {
		return (this.host != null) ? this.host.describe(loopName) : loopName;
	}

	/**
	 * Schedule the loop's next iteration on the shared threads.
	 */
	void schedule() {
		schedule(Objects.requireNonNull(this.host));
	}

	/**
	 * Reschedule the next iteration after a wake-up has made it due earlier. Does nothing
	 * while an iteration is running, because that one schedules the next when it ends.
	 */
	void rescheduleIfWaiting() {
		if (this.host != null && this.scheduledRound != null && this.roundThread == null) {
			schedule(this.host);
		}
	}

	private void schedule(LoopHost host) {
		// Cancel the previously scheduled iteration only after scheduling the new one, so
		// that it still runs if scheduling throws.
		Future<?> earlier = this.scheduledRound;
		this.scheduledRound = host.schedule(() -> run(host), this.loop.nextRoundDue() - System.nanoTime());
		if (earlier != null) {
			earlier.cancel(false);
		}
	}

	private void run(LoopHost host) {
		if (!tryBeginRound()) {
			return;
		}
		boolean continues = this.loop.isRunning();
		try {
			if (continues) {
				this.loop.runRound();
			}
			else {
				this.loop.runLastWork();
			}
		}
		finally {
			while (!endRoundAndScheduleNext(host, continues)) {
				LockSupport.parkNanos(LoopHealth.MAX_BACK_OFF_NANOS);
			}
		}
	}

	private boolean tryBeginRound() {
		synchronized (this.loop) {
			// Skip this run if it is obsolete. The executor may have started it just
			// before it was cancelled.
			if (this.roundThread != null || this.scheduledRound == null) {
				return false;
			}
			this.roundThread = Thread.currentThread();
			if (!this.loop.isFailing()) {
				this.roundDueNanos = this.loop.nextRoundDue();
			}
			this.loop.clearWakeUps();
			return true;
		}
	}

	/**
	 * Mark the loop's current iteration as ended, and schedule the next one if the loop
	 * continues.
	 * @return whether there was enough memory to schedule the next one
	 */
	private boolean endRoundAndScheduleNext(LoopHost host, boolean continues) {
		synchronized (this.loop) {
			if (continues) {
				try {
					schedule(host);
				}
				catch (VirtualMachineError ex) {
					return false;
				}
			}
			else {
				this.scheduledRound = null;
				this.loop.notifyAll();
			}
			this.roundThread = null;
			return true;
		}
	}

	/**
	 * Wait for the last round of a stopped loop, and interrupt it at the deadline.
	 */
	void awaitEnd(Deadline deadline) {
		synchronized (this.loop) {
			try {
				while (this.scheduledRound != null && !deadline.hasPassed()) {
					TimeUnit.NANOSECONDS.timedWait(this.loop, deadline.nextWaitNanos());
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			if (this.scheduledRound != null) {
				this.loop.abandonLastWork();
			}
			if (this.roundThread != null) {
				this.roundThread.interrupt();
			}
		}
	}

}
