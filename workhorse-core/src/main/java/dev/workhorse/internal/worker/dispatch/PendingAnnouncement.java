package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.function.Consumer;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.ScanHint;
import org.jspecify.annotations.Nullable;

/**
 * A notification of new jobs that this node holds back from the other nodes, because it
 * expects to start the jobs itself. The dispatcher sends it if its claim may have left
 * some jobs unclaimed. It stays pending after a claim that finds no job, because a queue
 * limit may block the job until this node has no free thread or has stopped.
 */
final class PendingAnnouncement {

	/**
	 * The notification of new jobs that has not been sent to the other nodes yet, if any.
	 */
	private @Nullable Pending pending;

	/**
	 * Whether a notification of new jobs was held back since the previous claim began.
	 */
	private boolean addedSinceLastClaim;

	/**
	 * Hold back a notification of new jobs, merged with any that is already held back.
	 * {@code notifier} can send it to the other nodes later.
	 */
	synchronized void add(ScanHint scanHint, Consumer<ScanHint> notifier) {
		this.pending = new Pending((this.pending != null) ? this.pending.scanHintNow().mergeWith(scanHint) : scanHint,
				notifier, NodeClock.nanos());
		this.addedSinceLastClaim = true;
	}

	/**
	 * Note that the dispatcher begins a claim.
	 * @return whether this node has held back a notification of new jobs since the
	 * previous claim, in order to start them itself
	 */
	synchronized boolean takeAddedSinceLastClaim() {
		boolean fresh = this.addedSinceLastClaim;
		this.addedSinceLastClaim = false;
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

	/**
	 * An unsent notification of new jobs: its content, the callback that sends it, and
	 * when it was last added to.
	 */
	private record Pending(ScanHint scanHint, Consumer<ScanHint> notifier, long since) {

		ScanHint scanHintNow() {
			return this.scanHint.agedBy(Duration.ofNanos(NodeClock.nanos() - this.since));
		}

	}

}
