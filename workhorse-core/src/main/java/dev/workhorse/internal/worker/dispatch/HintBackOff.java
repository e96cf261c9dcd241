package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Decides how soon a node follows the hints of other nodes. Each hint reaches all nodes,
 * and one claim gets its jobs. So a node whose claims find nothing leaves a growing gap
 * between them, and a busy node lets idler ones go first. No hint is dropped.
 */
final class HintBackOff {

	private static final long FIRST_GAP = Duration.ofMillis(4).toNanos();

	private static final long LONGEST_GAP = Duration.ofMillis(100).toNanos();

	private static final int GROWTH = 4;

	/** After so long without a hint, all nodes are ready for a burst. */
	private static final long QUIET = 2 * LONGEST_GAP;

	/** Without it, the node that found the last job would fill all its slots first. */
	private static final long WAIT_WHEN_FULL = Duration.ofMillis(20).toNanos();

	private long followedAt = NodeClock.nanos();

	private long gap;

	private boolean pending;

	/** Whether a hint may have caused the current claim. Other claims change no gap. */
	private boolean following;

	synchronized void onHint() {
		this.pending = true;
	}

	synchronized boolean isPending() {
		return this.pending;
	}

	synchronized Duration untilDue(int inFlight, int slots) {
		long forIdlerNodes = WAIT_WHEN_FULL * Math.min(inFlight, slots) / Math.max(1, slots);
		return Duration.ofNanos(Math.max(forIdlerNodes, this.followedAt + this.gap - NodeClock.nanos()));
	}

	/**
	 * Begin a claim, which answers all hints so far.
	 * @return whether there were any
	 */
	synchronized boolean beginClaim() {
		long sinceLast = NodeClock.nanos() - this.followedAt;
		boolean hinted = this.pending;
		this.pending = false;
		this.following = hinted && sinceLast >= this.gap;
		if (this.following) {
			this.followedAt += sinceLast;
			this.gap = (sinceLast > QUIET) ? 0 : this.gap;
		}
		return hinted;
	}

	synchronized void endClaim(boolean foundJobs) {
		if (this.following && foundJobs) {
			// not to zero: in a steady flow, a claim after any gap is likely to find a
			// job
			this.gap = (this.gap / GROWTH >= FIRST_GAP) ? this.gap / GROWTH : 0;
		}
		else if (this.following) {
			this.gap = Math.min(LONGEST_GAP, Math.max(FIRST_GAP, this.gap * GROWTH));
		}
	}

}
