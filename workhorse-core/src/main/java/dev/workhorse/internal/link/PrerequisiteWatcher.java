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
 * Checks dependent jobs as soon as this node has recorded the end of a prerequisite that
 * they watch. This only lowers latency: a trigger also stores a notice of each such end,
 * which the promoter processes.
 */
public final class PrerequisiteWatcher extends Loop {

	private static final int MAX_JOBS = 500;

	/**
	 * How long to delay the promoter, so that one of its rounds processes the notices of
	 * many ended jobs.
	 */
	private static final Duration NOTICE_DELAY = Duration.ofMillis(200);

	private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

	private final LinkChecker checker;

	private final WakeUps wakeUps;

	private final BlockingQueue<UUID> ended = new ArrayBlockingQueue<>(MAX_JOBS);

	public PrerequisiteWatcher(LinkChecker checker, WakeUps wakeUps) {
		super("link-checker");
		this.checker = checker;
		this.wakeUps = wakeUps;
	}

	public void onWatchedEnd(UUID jobId) {
		boolean queued = this.ended.offer(jobId);
		this.wakeUps.scheduled((queued) ? NOTICE_DELAY : Duration.ZERO);
		wake();
	}

	@Override
	protected Duration round() {
		List<UUID> jobs = new ArrayList<>();
		this.ended.drainTo(jobs);
		if (!jobs.isEmpty() && !this.checker.checkWatchers(jobs)) {
			this.wakeUps.scheduled(Duration.ZERO);
		}
		return UNTIL_WOKEN;
	}

}
