package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.internal.worker.scan.ScanOverlap;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Remembers the earliest start of a queue's running jobs, so that the next count of these
 * jobs can skip older index entries. Those belong to ended jobs, and pile up while a long
 * transaction holds back vacuum. The count stays exact, because a job that runs now
 * either ran at the last count or was claimed after it.
 */
final class RunningJobsScanStart {

	/**
	 * A safety margin for the count of running jobs, which reads only jobs that started
	 * after a certain time. Moving that time back covers jobs claimed by nodes that take
	 * the queue's advisory lock late, or not at all.
	 */
	private static final Duration LOOKBACK_MARGIN = Duration.ofSeconds(1);

	/** Tells whether a long transaction in the database holds back vacuum. */
	private final OldSnapshot snapshot;

	private Instant earliestRunningStart = ScanOverlap.START;

	private long runningJobsCountedAt = NodeClock.nanos();

	private long claimSentAt;

	RunningJobsScanStart(OldSnapshot snapshot) {
		this.snapshot = snapshot;
	}

	void addCountParameters(MapSqlParameterSource values) {
		this.claimSentAt = NodeClock.nanos();
		values
			.addValue("running_since",
					ScanOverlap
						.toSqlTimestamp((this.snapshot.exists()) ? this.earliestRunningStart : ScanOverlap.START))
			.addValue("counted_ms_ago",
					LOOKBACK_MARGIN.plusNanos(this.claimSentAt - this.runningJobsCountedAt).toMillis());
	}

	/**
	 * After a claim, remember from which start time the next count of running jobs must
	 * read.
	 * @param earliestStart the earliest start of the running jobs that the claim counted,
	 * {@code null} if it did not count
	 */
	void rememberEarliestStart(@Nullable Instant earliestStart) {
		if (earliestStart != null) {
			this.earliestRunningStart = earliestStart.minus(LOOKBACK_MARGIN);
			this.runningJobsCountedAt = this.claimSentAt;
		}
	}

}
