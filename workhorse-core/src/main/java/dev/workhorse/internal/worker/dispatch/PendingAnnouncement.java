package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.function.Consumer;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.ScanHint;
import org.jspecify.annotations.Nullable;

/**
 * The duty to notify other nodes of jobs that were offered to this node alone. It
 * outlasts a claim that finds no job, because a limit may hold that job back until this
 * node is full or has stopped.
 */
final class PendingAnnouncement {

	private @Nullable Pending pending;

	private boolean unclaimed;

	synchronized void add(ScanHint scanHint, Consumer<ScanHint> notifier) {
		this.pending = new Pending((this.pending != null) ? this.pending.scanHintNow().and(scanHint) : scanHint,
				notifier, NodeClock.nanos());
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
		Pending due;
		synchronized (this) {
			due = this.pending;
			this.pending = null;
		}
		if (due != null) {
			due.notifier().accept(due.scanHintNow());
		}
	}

	private record Pending(ScanHint scanHint, Consumer<ScanHint> notifier, long since) {

		ScanHint scanHintNow() {
			return this.scanHint.after(Duration.ofNanos(NodeClock.nanos() - this.since));
		}

	}

}
