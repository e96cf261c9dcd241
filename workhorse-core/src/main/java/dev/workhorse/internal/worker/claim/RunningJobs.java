package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.scan.Lookback;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Tells a count of a queue's running jobs how far back their starts can lie, so that it
 * skips the rows that an old snapshot keeps. The count stays exact: a job that runs now
 * ran at the last count, or was claimed after it.
 */
final class RunningJobs {

	/** For the claims of nodes that do not take the queue's lock, or take it late. */
	private static final Duration MARGIN = Duration.ofSeconds(1);

	private final OldSnapshot snapshot;

	private Instant since = Lookback.START;

	private long countedAt = NodeClock.nanos();

	private long sentAt;

	RunningJobs(OldSnapshot snapshot) {
		this.snapshot = snapshot;
	}

	void begin(MapSqlParameterSource values) {
		this.sentAt = NodeClock.nanos();
		values.addValue("running_since", Lookback.text((this.snapshot.exists()) ? this.since : Lookback.START))
			.addValue("counted_ms_ago", MARGIN.plusNanos(this.sentAt - this.countedAt).toMillis());
	}

	/**
	 * End a claim.
	 * @param earliestStart of the jobs that it counted, {@code null} if it did not count
	 */
	void end(@Nullable Instant earliestStart) {
		if (earliestStart != null) {
			this.since = earliestStart.minus(MARGIN);
			this.countedAt = this.sentAt;
		}
	}

}
