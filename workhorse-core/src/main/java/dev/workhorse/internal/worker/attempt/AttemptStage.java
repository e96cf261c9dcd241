package dev.workhorse.internal.worker.attempt;

import java.util.concurrent.atomic.AtomicReference;

/**
 * How far an attempt has come on this node. The handler, the timeout and a stop of the
 * node race to end a running attempt, and the winner decides which result is recorded. A
 * method that changes the stage returns whether this call changed it.
 */
public final class AttemptStage {

	private enum Stage {

		CLAIMED, RELEASED, RUNNING, TIMED_OUT, ABANDONED, COMMITTING, ENDED

	}

	private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.CLAIMED);

	private volatile boolean handlerReturned;

	/**
	 * Move from claimed to running.
	 * @return whether the handler is to be called
	 */
	public boolean begin() {
		return this.stage.compareAndSet(Stage.CLAIMED, Stage.RUNNING);
	}

	/**
	 * Give up a claimed attempt whose handler has not been called, so that it never is.
	 */
	boolean release() {
		return this.stage.compareAndSet(Stage.CLAIMED, Stage.RELEASED);
	}

	/**
	 * End a running attempt without waiting for its handler to return.
	 */
	boolean abandon() {
		return this.stage.compareAndSet(Stage.RUNNING, Stage.ABANDONED);
	}

	/**
	 * End a running attempt, unless something else, such as its timeout, has ended it
	 * first.
	 */
	public boolean end() {
		return this.stage.compareAndSet(Stage.RUNNING, Stage.ENDED);
	}

	public boolean timeOut() {
		return this.stage.compareAndSet(Stage.RUNNING, Stage.TIMED_OUT);
	}

	/**
	 * Note that the handler's transaction is about to commit the result, so that a
	 * timeout can no longer end the attempt. Returns {@code false} if the attempt is not
	 * running.
	 */
	public boolean beginCommit() {
		return this.stage.compareAndSet(Stage.RUNNING, Stage.COMMITTING);
	}

	/**
	 * Undo {@link #beginCommit()}, because the commit has failed.
	 */
	public void undoBeginCommit() {
		this.stage.compareAndSet(Stage.COMMITTING, Stage.RUNNING);
	}

	public void handlerReturned() {
		this.handlerReturned = true;
	}

	public boolean hasBegun() {
		Stage current = this.stage.get();
		return current != Stage.CLAIMED && current != Stage.RELEASED;
	}

	public boolean isHandlerRunning() {
		return hasBegun() && !this.handlerReturned;
	}

	/**
	 * Whether the attempt has ended. Its result may not be recorded yet.
	 */
	public boolean hasEnded() {
		Stage current = this.stage.get();
		return current != Stage.CLAIMED && current != Stage.RUNNING;
	}

	/**
	 * Whether the handler's transaction has recorded the result. Ask only after the
	 * transaction has ended, because a commit that is still under way counts, too.
	 */
	public boolean isCommitted() {
		return this.stage.get() == Stage.COMMITTING;
	}

	public boolean hasTimedOut() {
		return this.stage.get() == Stage.TIMED_OUT;
	}

	/**
	 * Whether a timeout, an abort or a stop of the node has ended the attempt, rather
	 * than its handler.
	 */
	public boolean wasTimedOutOrAbandoned() {
		return hasTimedOut() || this.stage.get() == Stage.ABANDONED;
	}

}
