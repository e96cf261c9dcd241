package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code claim-within-limits.sql}.
 *
 * @param jobs the jobs
 * @param capacity how many jobs the limits allowed
 * @param stop where the turns stopped
 * @param stoppedEarly whether it has not looked at all keys: it has skipped many full
 * ones, or others have taken jobs that it had found
 * @param skippedBusyKey whether it has skipped a key that others have locked, or jobs
 * that have just become ready
 * @param untilRateAllows how long until the used-up rate of the queue or of a skipped key
 * allows another start, {@code null} if none is used up
 * @param progress the facts that let later claims read less
 */
record LimitedClaim(List<ClaimedJob> jobs, int capacity, Turn stop, boolean stoppedEarly, boolean skippedBusyKey,
		@Nullable Duration untilRateAllows, Progress progress) {

	boolean isFull() {
		return this.jobs.size() == this.capacity;
	}

	static LimitedClaim read(ResultSet rows, String queue, QueueSettings settings, Turn start) throws SQLException {
		if (!rows.next()) {
			// the queue is paused
			return new LimitedClaim(List.of(), 0, start, false, false, null, new Progress(List.of(), null, null, null));
		}
		String key = rows.getString("at_key");
		Turn stop = (key != null) ? new Turn(start.firstKey(), rows.getInt("at_rank"), rows.getInt("at_round"), key)
				: start;
		long rateFree = rows.getLong("rate_free_ms");
		Duration untilRateAllows = (rows.wasNull()) ? null : Duration.ofMillis(rateFree);
		int capacity = rows.getInt("capacity");
		boolean early = rows.getBoolean("early");
		boolean busy = rows.getBoolean("busy");
		Instant leftSince = SqlValues.instantOrNull(rows, "left_since");
		Instant earliestStart = SqlValues.instantOrNull(rows, "earliest_start");
		String report = rows.getString("report");
		Map<ClaimCursor, ClaimedJob> inOrder = new TreeMap<>(ClaimCursor.ORDER);
		if (rows.getObject("job_id") != null) {
			do {
				inOrder.put(ClaimCursor.of(rows), PostgresClaims.readJob(rows, queue, settings));
			}
			while (rows.next());
		}
		Progress progress = new Progress(List.copyOf(inOrder.keySet()), leftSince, earliestStart,
				(report != null) ? KeyReport.of(JsonText.read(report)) : null);
		return new LimitedClaim(List.copyOf(inOrder.values()), capacity, stop, early, busy, untilRateAllows, progress);
	}

	/**
	 * Whether a job with a key has taken its turn.
	 */
	boolean hasJobOfAKey() {
		return this.jobs.stream().anyMatch((job) -> job.limitedKey() != null);
	}

	/**
	 * The facts of a claim that let later ones read less.
	 *
	 * @param positions those of its jobs, in their order
	 * @param leftSince the earliest due time of the jobs that a lingering handler has
	 * kept from it, {@code null} for none
	 * @param earliestStart of the running jobs, {@code null} if it did not count them
	 * @param openKeys what it has found of the open keys, {@code null} if it did not look
	 */
	record Progress(List<ClaimCursor> positions, @Nullable Instant leftSince, @Nullable Instant earliestStart,
			@Nullable KeyReport openKeys) {
	}

}
