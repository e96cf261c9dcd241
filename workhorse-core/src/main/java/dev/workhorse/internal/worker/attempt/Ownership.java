package dev.workhorse.internal.worker.attempt;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

/**
 * Whether this node still owns an attempt's job, as far as the node knows. The state only
 * moves forward, in the order of its constants, and may skip any of them. Several threads
 * can update it, and an earlier constant never replaces a later one. For example,
 * {@code SUPERSEDED} (a newer job has replaced this one) stays when the heartbeat
 * afterwards reports {@code LOST}.
 */
public final class Ownership {

	private enum State {

		/** The node renews the lease. */
		OWNED,

		/** The result is committed. */
		RECORDED,

		/**
		 * The lease has expired or was given up, or an operator has erased the job's data
		 * or aborted the attempt.
		 */
		LOST,

		/**
		 * The lease is lost, because a newer request with the same key has replaced the
		 * job.
		 */
		SUPERSEDED

	}

	private final AtomicReference<State> state = new AtomicReference<>(State.OWNED);

	/**
	 * The error that kept the attempt's result from being stored, if any. It is a
	 * separate field instead of a {@code State}, because it must still be set after the
	 * state has become {@code LOST}: if the heartbeat runs out of memory while it gives
	 * up the attempt, it has to try again.
	 */
	private volatile @Nullable Throwable unstoredResultCause;

	private volatile @Nullable Runnable onRecordedOrLost;

	private volatile @Nullable Runnable onRecorded;

	/**
	 * Note that the result is committed.
	 */
	public void markResultRecorded() {
		Runnable action = this.onRecorded;
		if (advanceTo(State.RECORDED) == State.OWNED && action != null) {
			action.run();
		}
	}

	/**
	 * Set an action to run once if the database accepts the result.
	 */
	public void onRecorded(Runnable action) {
		this.onRecorded = action;
	}

	/**
	 * Note that the lease is lost.
	 * @return whether this is the first report of a loss
	 */
	boolean lose(boolean superseded) {
		return !isLoss(advanceTo((superseded) ? State.SUPERSEDED : State.LOST));
	}

	// Moves the state forward, and returns the previous state. Uses a plain loop that
	// allocates nothing, because it must also work when the JVM is out of memory.
	private State advanceTo(State next) {
		State current = state();
		while (current.compareTo(next) < 0 && !this.state.compareAndSet(current, next)) {
			current = state();
		}
		return current;
	}

	private State state() {
		return Objects.requireNonNull(this.state.get());
	}

	/**
	 * Note that an error may have kept the attempt's result from being stored, so that
	 * the heartbeat gives up the lease instead of renewing it forever. This allocates no
	 * memory, so it also works after an {@code OutOfMemoryError}.
	 */
	void markResultUnstored(Throwable cause) {
		this.unstoredResultCause = cause;
	}

	/**
	 * The error that may have kept the attempt's result from being stored, {@code null}
	 * if there was none.
	 */
	public @Nullable Throwable unstoredResultCause() {
		return this.unstoredResultCause;
	}

	public boolean isLost() {
		return isLoss(state());
	}

	private static boolean isLoss(State state) {
		return state == State.LOST || state == State.SUPERSEDED;
	}

	boolean isSuperseded() {
		return state() == State.SUPERSEDED;
	}

	/**
	 * Whether the node is done with the attempt: its result is stored, or its lease lost.
	 */
	public boolean isRecordedOrLost() {
		return state() != State.OWNED;
	}

	/**
	 * Set the action that {@link #announceRecordedOrLost()} runs once the attempt's
	 * result is stored or its lease is lost. The action may run more than once.
	 */
	public void onRecordedOrLost(Runnable action) {
		this.onRecordedOrLost = action;
	}

	/**
	 * Run the action that was set with {@link #onRecordedOrLost}, if any, to signal that
	 * the attempt's result is stored or its lease is lost.
	 */
	public void announceRecordedOrLost() {
		Runnable action = this.onRecordedOrLost;
		if (action != null) {
			action.run();
		}
	}

}
