package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.PostgresClaims.Claim;

/**
 * The result of {@code claim-few-jobs.sql}.
 *
 * @param jobs the jobs, in their order
 * @param skippedBusyKey whether the claim has skipped a key that another transaction has
 * locked, or jobs that have just become ready or changed
 */
record FewJobsClaim(List<ClaimedJob> jobs, boolean skippedBusyKey) {

	/**
	 * Read the statement's rows.
	 * @return empty if the queue is paused or has too many ready jobs
	 */
	static Optional<FewJobsClaim> read(ResultSet rows, String queue, QueueSettings settings) throws SQLException {
		if (!rows.next() || rows.getObject("found") == null) {
			return Optional.empty();
		}
		int found = rows.getInt("found");
		boolean busy = rows.getBoolean("busy");
		List<ClaimedJob> jobs = Claim.read(rows, null, (row, index) -> PostgresClaims.readJob(row, queue, settings))
			.jobs();
		return Optional.of(new FewJobsClaim(jobs, busy || jobs.size() < found));
	}

}
