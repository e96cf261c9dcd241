package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import dev.workhorse.internal.sql.DatabaseFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.StringUtils;

/**
 * A background task that works in rounds until it is stopped. Each round returns how long
 * to wait for the next one, and a wake-up shortens the wait.
 * <p>
 * This class decides when a round is due. {@link OwnThread} or {@link HostedRounds} runs
 * the round, and {@link LoopHealth} tracks failures. A round that throws is retried until
 * it succeeds. Not even an {@link OutOfMemoryError} may end a loop, so the code between
 * two rounds must not depend on allocating memory.
 */
// Its two runners only keep the reference until the loop starts.
@SuppressWarnings("this-escape")
public abstract class Loop {

	/** A delay, in nanoseconds, that stands for no limit. */
	static final long NEVER = Duration.ofDays(10_000).toNanos();

	protected final Logger logger = LoggerFactory.getLogger(getClass());

	private final String name;

	private final LoopHealth health = new LoopHealth();

	private final OwnThread ownThread = new OwnThread(this);

	private final HostedRounds sharedThreadRunner = new HostedRounds(this);

	/** When the next round begins; guarded by this object's monitor. */
	private long next;

	private volatile boolean running;

	/**
	 * Whether {@link #stop(long)} has reached its deadline before the loop ended. The
	 * final call of {@link #last} is then skipped.
	 */
	private volatile boolean abandoned;

	private UnaryOperator<Duration> delayAdjuster = UnaryOperator.identity();

	/** The number of finished iterations; guarded by this object's monitor. */
	private long rounds;

	protected Loop(String name) {
		this.name = name;
	}

	/**
	 * Do one iteration (round) of the loop's work.
	 * @return how long to wait before the next round
	 */
	protected abstract Duration round();

	/**
	 * Called once after the loop's last iteration, so that a subclass can finish
	 * remaining work.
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
	 * Run the loop's iterations on the shared threads of a {@link LoopHost}, instead of
	 * on a thread of its own. Call this method before the start.
	 */
	public final synchronized void runOn(LoopHost host) {
		this.sharedThreadRunner.setHost(host);
	}

	/**
	 * Set a function that adjusts the delay between a successful iteration and the next
	 * one, for example to slow an idle loop down. Call this method before the start.
	 */
	public final void adjustWaits(UnaryOperator<Duration> waits) {
		this.delayAdjuster = waits;
	}

	/**
	 * Report the loop as failing while a round has run, or been overdue, for longer than
	 * the given time.
	 */
	public final void expectRoundsWithin(Duration time) {
		this.health.expectRoundsWithin(time);
	}

	public void start() {
		start(Duration.ZERO);
	}

	protected final synchronized void start(Duration delay) {
		this.running = true;
		this.abandoned = false;
		this.health.reset();
		this.next = System.nanoTime() + nanos(delay);
		if (this.sharedThreadRunner.hasHost()) {
			this.sharedThreadRunner.schedule();
		}
		else {
			this.ownThread.start(this.name, isDaemon());
		}
	}

	/**
	 * Run one iteration (round) of the loop on the caller's thread. Only for a loop that
	 * is not started.
	 * @return how long the loop would wait before the next round
	 */
	public final Duration runOnce() {
		return round();
	}

	public final void wake() {
		wake(Duration.ZERO);
	}

	/**
	 * Make the loop's next iteration begin no later than after the given delay.
	 */
	public final void wake(Duration delay) {
		wakeIn(nanos(delay));
	}

	private synchronized void wakeIn(long nanos) {
		long time = System.nanoTime() + nanos;
		if (time - this.next < 0) {
			this.next = time;
			notifyAll();
			this.sharedThreadRunner.rescheduleIfWaiting();
		}
	}

	private static long nanos(Duration delay) {
		// unlike toNanos(), convert() does not overflow after 292 years
		return Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(delay), NEVER));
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
	 * Whether the loop's last iteration failed.
	 */
	public final boolean isFailing() {
		return this.health.isFailing();
	}

	/**
	 * For a loop that runs on shared threads, how long an iteration has been due without
	 * succeeding; negative if none is due.
	 */
	public final synchronized Duration overdue() {
		long due = (this.sharedThreadRunner.isInRound() || isFailing()) ? this.sharedThreadRunner.roundDueNanos()
				: this.next;
		return Duration.ofNanos(System.nanoTime() - due);
	}

	/**
	 * Describe the running loops that keep failing, hang or have lost their thread.
	 * @return the problem of each, by the name of the loop
	 */
	public static Map<String, String> persistentFailures(Collection<? extends Loop> loops) {
		Map<String, String> failures = new TreeMap<>();
		for (Loop loop : loops) {
			String problem = loop.problem();
			if (problem != null && loop.running) {
				failures.put(loop.name, problem);
			}
		}
		return failures;
	}

	private synchronized @Nullable String problem() {
		return (this.ownThread.hasEnded()) ? "its thread has ended" : this.health.problem(this.next);
	}

	/**
	 * Stop the loop from beginning another iteration, without waiting for the current
	 * one.
	 */
	public final void stop() {
		this.running = false;
		wake();
	}

	/**
	 * Stop, and wait for the last round to end. At the deadline, its thread is
	 * interrupted.
	 * @param deadline in terms of {@link System#nanoTime()}
	 */
	public void stop(long deadline) {
		Deadline end = Deadline.at(deadline);
		stop();
		this.sharedThreadRunner.awaitEnd(end);
		this.ownThread.awaitEnd(end);
	}

	/**
	 * When the next round is due, in terms of {@link System#nanoTime()}.
	 */
	final synchronized long nextRoundDue() {
		return this.next;
	}

	/**
	 * Discard the pending wake-up requests, because the iteration that begins now does
	 * the work that they asked for.
	 */
	final synchronized void clearWakeUps() {
		this.next = System.nanoTime() + NEVER;
	}

	/**
	 * Run one iteration of the loop, and set the time of the next one.
	 */
	final void runRound() {
		endRound(tryRound());
	}

	private synchronized void endRound(long wait) {
		this.rounds++;
		wakeIn(wait);
	}

	/**
	 * Run a round, and return how many nanoseconds to wait for the next one.
	 */
	private long tryRound() {
		this.health.beginRound();
		try {
			long wait = nanos(this.delayAdjuster.apply(round()));
			if (isFailing()) {
				this.logger.info("{} has recovered", nameForLog());
				this.health.reset();
			}
			return wait;
		}
		catch (Throwable ex) {
			logOnce(ex);
			return this.health.onFailure(ex);
		}
		finally {
			this.health.endRound();
		}
	}

	private void logOnce(Throwable failure) {
		try {
			if (this.running && !this.health.isFailureLogged()) {
				DatabaseFailure.log(this.logger, nameForLog() + " failed; retrying until it succeeds", failure);
				this.health.onFailureLogged();
			}
		}
		catch (Throwable ex) {
			// Ignore the failure, because logging can itself run out of memory. The next
			// failed iteration tries to log again.
		}
	}

	/**
	 * Skip the final call of {@link #last}, because stopping has reached its deadline.
	 */
	final void abandonLastWork() {
		this.abandoned = true;
	}

	/**
	 * Call {@link #last} after the loop has stopped, unless stopping took too long. A
	 * failure is only logged.
	 */
	final void runLastWork() {
		try {
			if (!this.abandoned) {
				last();
			}
		}
		catch (RuntimeException | Error ex) {
			this.logger.info("{} could not finish its work: {}", nameForLog(), DatabaseFailure.cause(ex));
		}
	}

	private synchronized String nameForLog() {
		return StringUtils.capitalize(this.sharedThreadRunner.describe(this.name));
	}

}
