package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.PostgresClaims.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code claim-within-limits.sql}.
 *
 * @param claim the jobs
 * @param capacity how many jobs the limits allowed
 * @param stop where the round robin over the concurrency keys stopped
 * @param stoppedEarly whether the claim has not looked at all keys, because it skipped
 * many that were at their limit, or other nodes took jobs that it had found
 * @param skippedBusyKey whether it has skipped a key that another transaction has locked,
 * or jobs that have just become ready
 * @param untilRateAllows how long until the used-up rate of the queue or of a skipped key
 * allows another start, {@code null} if none is used up
 * @param progress the start of the oldest running job and the keys that can start a job,
 * which let the next claim read fewer rows
 */
record LimitedClaim(Claim claim, int capacity, RoundRobinCursor stop, boolean stoppedEarly, boolean skippedBusyKey,
		@Nullable Duration untilRateAllows, Progress progress) {

	List<ClaimedJob> jobs() {
		return this.claim.jobs();
	}

	boolean isFull() {
		return jobs().size() == this.capacity;
	}

	static LimitedClaim read(ResultSet rows, String queue, QueueSettings settings, RoundRobinCursor start)
			throws SQLException {
		if (!rows.next()) {
			// The statement returns no row if the queue is paused.
			return new LimitedClaim(Claim.NOTHING, 0, start, false, false, null, new Progress(null, null));
		}
		String key = rows.getString("at_key");
		RoundRobinCursor stop = (key != null)
				? new RoundRobinCursor(start.firstKey(), rows.getInt("at_rank"), rows.getInt("at_round"), key) : start;
		long rateFree = rows.getLong("rate_free_ms");
		Duration untilRateAllows = (rows.wasNull()) ? null : Duration.ofMillis(rateFree);
		int capacity = rows.getInt("capacity");
		boolean early = rows.getBoolean("early");
		boolean busy = rows.getBoolean("busy");
		Instant leftSince = SqlValues.instantOrNull(rows, "left_since");
		Instant earliestStart = SqlValues.instantOrNull(rows, "earliest_start");
		String report = rows.getString("report");
		Claim claim = Claim.read(rows, leftSince, (row, index) -> PostgresClaims.readJob(row, queue, settings));
		Progress progress = new Progress(earliestStart, (report != null) ? KeyReport.of(JsonText.read(report)) : null);
		return new LimitedClaim(claim, capacity, stop, early, busy, untilRateAllows, progress);
	}

	/**
	 * Whether the claim includes a job whose concurrency key is subject to a concurrency
	 * or rate limit.
	 */
	boolean hasJobWithLimitedKey() {
		return jobs().stream().anyMatch((job) -> job.limitedConcurrencyKey() != null);
	}

	/**
	 * By-products of a claim from a queue with concurrency or rate limits. The next claim
	 * uses them to skip index entries of ended jobs, and concurrency keys that cannot
	 * start a job.
	 *
	 * @param earliestStart when the oldest running job of the queue started, {@code null}
	 * if the claim did not count the running jobs
	 * @param openKeys the concurrency keys that can start a job, {@code null} if the
	 * claim did not search for them
	 */
	record Progress(@Nullable Instant earliestStart, @Nullable KeyReport openKeys) {
	}

}
