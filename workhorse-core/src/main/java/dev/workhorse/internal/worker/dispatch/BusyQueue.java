package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.FlowDetector;
import dev.workhorse.internal.worker.claim.ClaimRotation;

/**
 * Decides whether a queue is busy, and when this node then claims. A queue is busy while
 * other nodes announce a steady flow of jobs. The node then claims at its times in the
 * {@link ClaimRotation}, whether or not a hint has arrived. Its owner must synchronize
 * the calls.
 */
final class BusyQueue {

	/**
	 * How long the queue counts as busy after the latest sign of that. It exceeds the
	 * time for which a sender holds back its hints.
	 */
	private static final long BUSY_NANOS = Duration.ofMillis(130).toNanos();

	private static final long ROTATION_VALID_NANOS = Duration.ofSeconds(3).toNanos();

	/**
	 * How long the node claims at every step of the rotation after a claim has filled its
	 * slots, because one claim in a step may not take all new jobs.
	 */
	private static final long CROWDED_NANOS = Duration.ofSeconds(1).toNanos();

	/** A claim that began less than this before the node's time stands in for it. */
	private static final long MIN_GAP_NANOS = Duration.ofMillis(4).toNanos();

	/**
	 * How many empty claims cause no pause. They last as long as the queue counts as busy
	 * after its flow has stopped, so that the next job does not wait.
	 */
	private static final int FREE_EMPTY_CLAIMS = 20;

	/** Bounds the pause after empty claims to about 100 ms. */
	private static final int MAX_EMPTY_CLAIMS = FREE_EMPTY_CLAIMS + 6;

	private final FlowDetector hints = new FlowDetector();

	private ClaimRotation rotation = ClaimRotation.ALONE;

	private long rotationValidUntil = NodeClock.nanos();

	private long busyUntil = NodeClock.nanos();

	private long crowdedUntil = NodeClock.nanos();

	private long lastClaimAt = NodeClock.nanos();

	/** Whether an empty result of the current claim says that the jobs are for others. */
	private boolean expectsJobs;

	/** How many more claims have found no job than have found one. */
	private int emptyClaims;

	/**
	 * Note that another node has announced ready jobs. The hints of several senders can
	 * make a queue busy, although none of them has a steady flow.
	 */
	void onHint() {
		this.hints.onEvent();
		if (this.hints.isSteady()) {
			onBusyHint();
		}
	}

	void onBusyHint() {
		this.busyUntil = NodeClock.nanos() + BUSY_NANOS;
	}

	boolean isBusy() {
		return isAhead(this.busyUntil);
	}

	boolean needsRotation() {
		return isBusy() && !isAhead(this.rotationValidUntil);
	}

	void setRotation(ClaimRotation rotation) {
		this.rotation = rotation;
		this.rotationValidUntil = NodeClock.nanos() + ROTATION_VALID_NANOS;
	}

	void beginClaim() {
		long now = NodeClock.nanos();
		// A claim soon after another, as when a job of a limited queue ends, is often
		// empty.
		this.expectsJobs = isBusy() && now - this.lastClaimAt >= ClaimRotation.STEP_NANOS - MIN_GAP_NANOS;
		this.lastClaimAt = now;
	}

	void endClaim(int jobs, int freeSlots) {
		if (jobs > 0) {
			this.emptyClaims = Math.max(this.emptyClaims - 1, 0);
		}
		else if (this.expectsJobs) {
			this.emptyClaims = Math.min(this.emptyClaims + 1, MAX_EMPTY_CLAIMS);
		}
		if (jobs == freeSlots) {
			this.crowdedUntil = NodeClock.nanos() + CROWDED_NANOS;
		}
	}

	Duration untilNextClaim() {
		// Many empty claims suggest that the jobs are of other types, or held by a limit,
		// so each further one adds a step to the pause.
		long gap = MIN_GAP_NANOS + Math.max(0, this.emptyClaims - FREE_EMPTY_CLAIMS) * ClaimRotation.STEP_NANOS;
		long now = NodeClock.nanos();
		long earliest = now + Math.max(0, this.lastClaimAt + gap - now);
		ClaimRotation times = (isAhead(this.crowdedUntil)) ? this.rotation.atEveryStep() : this.rotation;
		return Duration.ofNanos(times.firstFrom(earliest) - now);
	}

	private static boolean isAhead(long time) {
		return time - NodeClock.nanos() > 0;
	}

}
