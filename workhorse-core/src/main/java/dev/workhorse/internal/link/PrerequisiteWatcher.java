package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.wakeup.WakeUps;

/**
 * Checks whether dependent jobs can start, as soon as this node has recorded the end of
 * the prerequisite that they are waiting for. This only lowers latency: a trigger also
 * records each such end in {@code link_notice}, and the loop that makes due jobs ready
 * processes those rows.
 */
public final class PrerequisiteWatcher extends Loop {

	private static final int MAX_QUEUED_PREREQUISITES = 500;

	/**
	 * How long to wait before waking the loop that makes due jobs ready, so that it can
	 * handle many ended prerequisites at once. Each has left a row in the table {@code
	 * link_notice}.
	 */
	private static final Duration NOTICE_DELAY = Duration.ofMillis(200);

	private static final Duration MAX_IDLE_WAIT = Duration.ofMinutes(1);

	private final LinkChecker checker;

	private final WakeUps wakeUps;

	private final BlockingQueue<UUID> ended = new ArrayBlockingQueue<>(MAX_QUEUED_PREREQUISITES);

	public PrerequisiteWatcher(LinkChecker checker, WakeUps wakeUps) {
		super("link-checker");
		this.checker = checker;
		this.wakeUps = wakeUps;
	}

	/**
	 * Note that a job has ended for which dependent jobs may be waiting, so that they are
	 * checked soon.
	 */
	public void onWatchedEnd(UUID jobId) {
		boolean queued = this.ended.offer(jobId);
		this.wakeUps.wakePromoterAfter((queued) ? NOTICE_DELAY : Duration.ZERO);
		wake();
	}

	@Override
	protected Duration round() {
		List<UUID> jobs = new ArrayList<>();
		this.ended.drainTo(jobs);
		if (!jobs.isEmpty() && !this.checker.checkDependentsOf(jobs)) {
			this.wakeUps.wakePromoterAfter(Duration.ZERO);
		}
		return MAX_IDLE_WAIT;
	}

}
