package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.scan.Lookback;

/**
 * A position in the order in which the jobs of a queue are claimed.
 *
 * @param rank the priority, negated
 * @param runAt when the job was due
 * @param jobId the job
 */
public record ClaimCursor(int rank, Instant runAt, UUID jobId) {

	/** Before every job. */
	public static final ClaimCursor START = before(Short.MIN_VALUE, Lookback.START);

	/**
	 * The position before the jobs of a priority that are due from the given time on.
	 */
	static ClaimCursor before(int rank, Instant runAt) {
		return new ClaimCursor(rank, runAt, new UUID(0, 0));
	}

	public static ClaimCursor of(ResultSet row, String runAtColumn) throws SQLException {
		return new ClaimCursor(row.getInt("rank"), SqlValues.instant(row, runAtColumn),
				row.getObject("job_id", UUID.class));
	}

}
