package dev.workhorse.internal.worker.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * The duty to notify other nodes of jobs that were offered to this node alone. It
 * outlasts a claim that finds no job, because a limit may hold that job back until this
 * node is full or has stopped.
 */
final class Offers {

	private @Nullable Runnable notification;

	private boolean unclaimed;

	synchronized void add(Runnable notification) {
		this.notification = notification;
		this.unclaimed = true;
	}

	/**
	 * Begin a claim.
	 * @return whether an offer has come since the last one
	 */
	synchronized boolean beginClaim() {
		boolean fresh = this.unclaimed;
		this.unclaimed = false;
		return fresh;
	}

	/**
	 * Notify the other nodes, unless that was done after the last offer.
	 */
	void passOn() {
		Runnable due;
		synchronized (this) {
			due = this.notification;
			this.notification = null;
		}
		if (due != null) {
			due.run();
		}
	}

}
