package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.function.Consumer;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.ScanHint;
import org.jspecify.annotations.Nullable;

/**
 * The notification that other nodes have not been sent, because this node expected to
 * start the jobs itself. The dispatcher sends it if it may have left jobs. It stays
 * pending after a claim that finds no job, because a limit may block the job until this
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
	 * @return whether jobs were dispatched locally since the previous claim
	 */
	synchronized boolean beginClaim() {
		boolean fresh = this.unclaimed;
		this.unclaimed = false;
		return fresh;
	}

	/**
	 * Notify the other nodes, if a notification is pending.
	 */
	void send() {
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
