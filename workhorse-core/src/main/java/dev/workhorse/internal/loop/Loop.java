package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import dev.workhorse.internal.sql.DatabaseFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.StringUtils;

/**
 * Works in rounds until it is stopped, on its own thread or those of a {@link LoopHost}.
 * Each round says how long to wait for the next one, and a wake-up shortens the wait. A
 * round that throws is logged once and tried again, after growing delays, until it
 * succeeds.
 */
public abstract class Loop {

	private static final Duration FIRST_BACK_OFF = Duration.ofMillis(100);

	private static final Duration LONGEST_BACK_OFF = Duration.ofMillis(500);

	/** Shorter failures are not reported, so that one lost connection raises no alarm. */
	private static final Duration PERSISTENT = Duration.ofSeconds(3);

	private static final long NEVER = Duration.ofDays(10_000).toNanos();

	protected final Logger logger = LoggerFactory.getLogger(getClass());

	private final String name;

	/** When the next round begins; guarded by this object's monitor. */
	private long next;

	private volatile boolean running;

	private volatile boolean abandoned;

	private volatile Duration backOff = Duration.ZERO;

	private @Nullable Thread thread;

	private @Nullable LoopHost host;

	/** The next round on the host; guarded by this object's monitor. */
	private @Nullable Future<?> scheduled;

	/** The host's thread during a round; guarded by this object's monitor. */
	private @Nullable Thread borrowed;

	/** When the current round on the host was due; for a retry, the first that failed. */
	private long due;

	private UnaryOperator<Duration> waits = UnaryOperator.identity();

	private long failingSince;

	private volatile @Nullable String persistentFailure;

	/** Guarded by this object's monitor. */
	private long rounds;

	protected Loop(String name) {
		this.name = name;
	}

	/**
	 * Work once.
	 * @return how long to wait before the next round
	 */
	protected abstract Duration round();

	/**
	 * Finish the work after the last round.
	 */
	protected void last() {
	}

	/**
	 * Whether the JVM may exit while the loop runs.
	 */
	protected boolean isDaemon() {
		return true;
	}

	/**
	 * Use the threads of a host. Call it before the start.
	 */
	public final synchronized void runOn(LoopHost host) {
		this.host = host;
	}

	/**
	 * Change the waits that successful rounds ask for. Call it before the start.
	 */
	public final void adjustWaits(UnaryOperator<Duration> waits) {
		this.waits = waits;
	}

	public void start() {
		start(Duration.ZERO);
	}

	protected final synchronized void start(Duration delay) {
		this.running = true;
		this.abandoned = false;
		this.backOff = Duration.ZERO;
		this.persistentFailure = null;
		this.next = after(delay);
		if (this.host != null) {
			schedule(this.host);
			return;
		}
		this.thread = SharedThreads.newThread(this.name, this::run);
		this.thread.setDaemon(isDaemon());
		this.thread.start();
	}

	/**
	 * Work once on the thread of the caller, who has not started the loop.
	 * @return how long the loop would wait before the next round
	 */
	public final Duration runOnce() {
		return round();
	}

	public final void wake() {
		wake(Duration.ZERO);
	}

	/**
	 * Begin the next round after a delay at the latest.
	 */
	public final synchronized void wake(Duration delay) {
		long time = after(delay);
		if (time - this.next < 0) {
			this.next = time;
			notifyAll();
			if (this.host != null && this.scheduled != null && this.borrowed == null) {
				schedule(this.host);
			}
		}
	}

	private static long after(Duration delay) {
		// unlike toNanos(), convert() does not overflow after 292 years
		return System.nanoTime() + Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(delay), NEVER));
	}

	public final boolean isRunning() {
		return this.running;
	}

	/**
	 * How many rounds the started loop has finished, whether or not they failed.
	 */
	public final synchronized long rounds() {
		return this.rounds;
	}

	/**
	 * Whether the last round failed.
	 */
	public final boolean isFailing() {
		return !this.backOff.isZero();
	}

	/**
	 * The last error of each running loop that keeps failing, by the name of the loop.
	 */
	public static Map<String, String> persistentFailures(Collection<? extends Loop> loops) {
		Map<String, String> failures = new TreeMap<>();
		for (Loop loop : loops) {
			String failure = loop.persistentFailure;
			if (failure != null && loop.running) {
				failures.put(loop.name, failure);
			}
		}
		return failures;
	}

	/**
	 * Begin no further round.
	 */
	public final void stop() {
		this.running = false;
		wake();
	}

	/**
	 * Stop, and wait for the thread to end. It is interrupted when the time is over.
	 * @param deadline in terms of {@link System#nanoTime()}
	 */
	public void stop(long deadline) {
		stop();
		awaitHost(deadline);
		Thread stopping = this.thread;
		if (stopping == null) {
			return;
		}
		try {
			stopping.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (stopping.isAlive()) {
			this.abandoned = true;
			stopping.interrupt();
		}
	}

	private synchronized void awaitHost(long deadline) {
		try {
			while (this.scheduled != null && deadline - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (this.scheduled != null) {
			this.abandoned = true;
		}
		if (this.borrowed != null) {
			this.borrowed.interrupt();
		}
	}

	/**
	 * How long a round on the host has been due without succeeding; negative if none is
	 * due.
	 */
	public final synchronized Duration overdue() {
		return Duration.ofNanos(System.nanoTime() - ((this.borrowed != null || isFailing()) ? this.due : this.next));
	}

	private void schedule(LoopHost host) {
		if (this.scheduled != null) {
			this.scheduled.cancel(false);
		}
		this.scheduled = host.schedule(() -> runHosted(host), this.next - System.nanoTime());
	}

	private void runHosted(LoopHost host) {
		if (!borrowThread()) {
			return;
		}
		boolean continues = this.running;
		try {
			if (continues) {
				endRound(once());
			}
			else {
				finish();
			}
		}
		finally {
			returnThread(host, continues);
		}
	}

	private synchronized boolean borrowThread() {
		// a round may have been cancelled too late
		if (this.borrowed != null || this.scheduled == null) {
			return false;
		}
		this.borrowed = Thread.currentThread();
		if (!isFailing()) {
			this.due = this.next;
		}
		this.next = System.nanoTime() + NEVER;
		return true;
	}

	private synchronized void returnThread(LoopHost host, boolean continues) {
		this.borrowed = null;
		if (continues) {
			schedule(host);
		}
		else {
			this.scheduled = null;
			notifyAll();
		}
	}

	private void run() {
		try {
			while (awaitNext()) {
				endRound(once());
			}
			finish();
		}
		catch (InterruptedException ex) {
			// took too long to stop
		}
	}

	private synchronized String title() {
		return StringUtils.capitalize((this.host != null) ? this.host.describe(this.name) : this.name);
	}

	private void finish() {
		try {
			if (!this.abandoned) {
				last();
			}
		}
		catch (RuntimeException | Error ex) {
			this.logger.info("{} could not finish its work: {}", title(), DatabaseFailure.cause(ex));
		}
	}

	private synchronized boolean awaitNext() throws InterruptedException {
		while (this.running && this.next - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, this.next - System.nanoTime());
		}
		this.next = System.nanoTime() + NEVER;
		return this.running;
	}

	private synchronized void endRound(Duration wait) {
		this.rounds++;
		wake(wait);
	}

	private Duration once() {
		try {
			Duration wait = this.waits.apply(round());
			if (isFailing()) {
				this.logger.info("{} has recovered", title());
				this.persistentFailure = null;
				this.backOff = Duration.ZERO;
			}
			return wait;
		}
		catch (RuntimeException | Error ex) {
			if (this.running && !isFailing()) {
				DatabaseFailure.log(this.logger, title() + " failed; retrying until it succeeds", ex);
			}
			if (!isFailing()) {
				this.failingSince = NodeClock.nanos();
			}
			else if (NodeClock.nanos() - this.failingSince >= PERSISTENT.toNanos()) {
				this.persistentFailure = DatabaseFailure.cause(ex);
			}
			Duration longer = (isFailing()) ? this.backOff.multipliedBy(2) : FIRST_BACK_OFF;
			this.backOff = (longer.compareTo(LONGEST_BACK_OFF) < 0) ? longer : LONGEST_BACK_OFF;
			return this.backOff;
		}
	}

}
