package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.workhorse.internal.sql.DatabaseFailure;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the rounds of a {@link Loop} fail, hang or are late, and how long to
 * wait before a retry. Recording a round allocates no memory.
 */
final class LoopHealth {

	private static final long FIRST_BACK_OFF_NANOS = Duration.ofMillis(100).toNanos();

	static final long MAX_BACK_OFF_NANOS = Duration.ofMillis(500).toNanos();

	/**
	 * How long a loop must keep failing before that is reported, so that one lost
	 * connection raises no alarm.
	 */
	private static final long PERSISTENT_FAILURE_NANOS = Duration.ofSeconds(3).toNanos();

	/** The nanoseconds to wait before a retry; zero if the last round succeeded. */
	private volatile long backOffNanos;

	private long failingSinceNanos;

	private volatile @Nullable Throwable persistentFailure;

	private boolean failureLogged;

	private volatile long maxRoundNanos = Loop.NEVER;

	/** When the current round began, by the {@link NodeClock}. */
	private volatile long roundBeganNanos;

	private volatile boolean inRound;

	/**
	 * Report a problem if an iteration of the loop runs, or is overdue, for longer than
	 * this.
	 */
	void expectRoundsWithin(Duration time) {
		this.maxRoundNanos = time.toNanos();
	}

	/**
	 * Forget all failures.
	 */
	void reset() {
		this.persistentFailure = null;
		this.failureLogged = false;
		this.backOffNanos = 0;
	}

	void beginRound() {
		this.roundBeganNanos = NodeClock.nanos();
		this.inRound = true;
	}

	void endRound() {
		this.inRound = false;
	}

	/**
	 * Record a failed round.
	 * @return how many nanoseconds to wait before the retry
	 */
	long onFailure(Throwable failure) {
		if (!isFailing()) {
			this.failingSinceNanos = NodeClock.nanos();
		}
		else if (NodeClock.nanos() - this.failingSinceNanos >= PERSISTENT_FAILURE_NANOS) {
			this.persistentFailure = failure;
		}
		this.backOffNanos = (isFailing()) ? Math.min(2 * this.backOffNanos, MAX_BACK_OFF_NANOS) : FIRST_BACK_OFF_NANOS;
		return this.backOffNanos;
	}

	boolean isFailing() {
		return this.backOffNanos != 0;
	}

	boolean isFailureLogged() {
		return this.failureLogged;
	}

	void onFailureLogged() {
		this.failureLogged = true;
	}

	/**
	 * Describe the loop's problem for operators.
	 * @param nextRoundDue in terms of {@link System#nanoTime()}
	 * @return the problem, or {@code null} if there is none
	 */
	@Nullable String problem(long nextRoundDue) {
		if (this.inRound && NodeClock.nanos() - this.roundBeganNanos > this.maxRoundNanos) {
			return "a round has not ended for %d s"
				.formatted(TimeUnit.NANOSECONDS.toSeconds(NodeClock.nanos() - this.roundBeganNanos));
		}
		if (!this.inRound && System.nanoTime() - nextRoundDue > this.maxRoundNanos) {
			return "no thread runs it";
		}
		Throwable failure = this.persistentFailure;
		return (failure != null) ? DatabaseFailure.cause(failure) : null;
	}

}
