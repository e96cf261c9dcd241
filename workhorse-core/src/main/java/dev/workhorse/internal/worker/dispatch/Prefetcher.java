package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.claim.SlotClaim;

/**
 * Claims short jobs before handler threads become free, so that each round trip fetches
 * many jobs.
 */
final class Prefetcher {

	/**
	 * How many jobs to prefetch, expressed as the time that the handlers need to run
	 * them.
	 */
	private static final Duration WORK_DURATION_TO_PREFETCH = Duration.ofMillis(50);

	private final QueueDispatcher dispatcher;

	private final JobHandOver handOver;

	private final HandlerSpeed speed;

	Prefetcher(QueueDispatcher dispatcher, JobHandOver handOver, HandlerSpeed speed) {
		this.dispatcher = dispatcher;
		this.handOver = handOver;
		this.speed = speed;
	}

	/**
	 * How many claimed jobs may wait for a handler thread; 0 unless jobs are short.
	 */
	int jobsAhead() {
		return this.speed.jobsWithin(WORK_DURATION_TO_PREFETCH, this.dispatcher.slots(),
				QueueDispatcher.MAX_PREFETCHED_JOBS);
	}

	/**
	 * How many jobs to prefetch now, or 0 for none.
	 */
	int capacity() {
		int ahead = jobsAhead();
		int capacity = this.dispatcher.freeSlotsOrDeficit() + ahead;
		// Do not prefetch if the pool has more threads than this dispatcher may use:
		// prefetched jobs would start at once on the extra threads.
		boolean spareThreads = this.dispatcher.usableSlots() < this.dispatcher.nodeSlots().size();
		if (ahead == 0 || spareThreads || capacity <= ahead / 2 || !this.dispatcher.claimer().mayPrefetch()) {
			return 0;
		}
		return capacity;
	}

	/**
	 * Prefetch up to so many jobs, and return how long to wait before the next claim.
	 */
	Duration prefetch(int capacity) {
		long sentAt = NodeClock.nanos();
		this.handOver.execute(this.dispatcher.claimer().prefetch(capacity), true, sentAt);
		return (this.dispatcher.claimer().mayPrefetch()) ? Duration.ZERO : SlotClaim.UNTIL_WOKEN;
	}

}
