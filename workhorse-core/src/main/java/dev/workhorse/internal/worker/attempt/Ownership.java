package dev.workhorse.internal.worker.attempt;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

/**
 * Whether this node still owns an attempt's job, as far as the node knows. The state only
 * moves forward, in the order of its constants, and may skip any of them. Several threads
 * can report on one attempt, so a weaker report never replaces a stronger one: a
 * superseded attempt stays superseded when the heartbeat finds its lease lost.
 */
public final class Ownership {

	private enum State {

		/** The node renews the lease. */
		OWNED,

		/** The result is committed. */
		RECORDED,

		/** The lease has expired or was given up, or the job was erased or aborted. */
		LOST,

		/** The lease is lost, because a newer execution has replaced the job. */
		SUPERSEDED

	}

	private final AtomicReference<State> state = new AtomicReference<>(State.OWNED);

	/**
	 * This is not a state, because it must outlast the move to {@code LOST}. If the
	 * heartbeat runs out of memory while it gives up the attempt, it has to try again.
	 */
	private volatile @Nullable Throwable dropCause;

	private volatile @Nullable Runnable onSettled;

	/**
	 * Note that the result is committed.
	 */
	public void recorded() {
		advanceTo(State.RECORDED);
	}

	/**
	 * Note that the lease is lost.
	 * @return whether this is the first report of a loss
	 */
	boolean lose(boolean superseded) {
		return !isLoss(advanceTo((superseded) ? State.SUPERSEDED : State.LOST));
	}

	// Returns the previous state. A plain loop, because it must work on a full heap.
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
	 * Note that the result may never reach the recorder, so that the heartbeat gives up
	 * the lease. This allocates no memory.
	 */
	void drop(Throwable cause) {
		this.dropCause = cause;
	}

	/**
	 * Why the result was dropped, {@code null} if it was not.
	 */
	public @Nullable Throwable dropCause() {
		return this.dropCause;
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
	public boolean isSettled() {
		return state() != State.OWNED;
	}

	/**
	 * Set the action for {@link #announceSettled()}. It may run more than once.
	 */
	public void onSettled(Runnable action) {
		this.onSettled = action;
	}

	/**
	 * Run the action that waits for this attempt to settle, if there is one.
	 */
	public void announceSettled() {
		Runnable action = this.onSettled;
		if (action != null) {
			action.run();
		}
	}

}
