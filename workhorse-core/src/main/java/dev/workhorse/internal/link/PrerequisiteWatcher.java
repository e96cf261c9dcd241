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
 * Checks waiters as soon as this node has recorded the end of the job that they watch. It
 * is only a shortcut: the end also leaves a notice, which the promoter takes.
 */
public final class PrerequisiteWatcher extends Loop {

	private static final int MAX_JOBS = 500;

	/**
	 * How long notices may gather, so that one round of the promoter serves many ends.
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
