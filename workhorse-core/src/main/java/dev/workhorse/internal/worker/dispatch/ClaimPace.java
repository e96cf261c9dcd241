package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;

import dev.workhorse.internal.worker.claim.ClaimRotation;

/**
 * Decides when this node claims the jobs that other nodes enqueue in a queue. It follows
 * single hints after the {@link HintBackOff}, and a steady flow by the times of the
 * {@link BusyQueue}. Neither delays an urgent hint, a job of this node, or a poll.
 */
final class ClaimPace {

	private final HintBackOff backOff = new HintBackOff();

	private final BusyQueue busyQueue = new BusyQueue();

	synchronized void onHint() {
		this.backOff.onHint();
		this.busyQueue.onHint();
	}

	synchronized void onBusyHint() {
		this.busyQueue.onBusyHint();
	}

	/**
	 * Whether other nodes may have enqueued jobs since the last claim began.
	 */
	synchronized boolean isClaimPending() {
		return this.backOff.isPending() || this.busyQueue.isBusy();
	}

	synchronized Duration untilDue(int inFlight, int slots) {
		return (this.busyQueue.isBusy()) ? this.busyQueue.untilNextClaim() : this.backOff.untilDue(inFlight, slots);
	}

	/**
	 * Note that a claim begins.
	 * @return whether it was pending
	 */
	synchronized boolean beginClaim() {
		this.busyQueue.beginClaim();
		return this.backOff.takePendingHintForClaim() || this.busyQueue.isBusy();
	}

	synchronized void endClaim(int jobs, int freeSlots) {
		this.busyQueue.endClaim(jobs, freeSlots);
		// An empty claim of the rotation must not delay the hints that follow the flow.
		if (jobs > 0 || !this.busyQueue.isBusy()) {
			this.backOff.endClaim(jobs > 0);
		}
	}

	/**
	 * Whether the queue is busy, and the node has not recently read the rotation.
	 */
	synchronized boolean needsRotation() {
		return this.busyQueue.needsRotation();
	}

	synchronized void setRotation(ClaimRotation rotation) {
		this.busyQueue.setRotation(rotation);
	}

}
