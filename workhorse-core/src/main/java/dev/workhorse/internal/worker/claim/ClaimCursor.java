package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.scan.ScanOverlap;

/**
 * A position in the order in which the jobs of a queue are claimed.
 *
 * @param rank the priority, negated
 * @param runAt when the job was due
 * @param jobId the job
 */
public record ClaimCursor(int rank, Instant runAt, UUID jobId) {

	/** Before every job. */
	public static final ClaimCursor START = before(Short.MIN_VALUE, ScanOverlap.START);

	/**
	 * The order of claims. Unlike {@link UUID}, PostgreSQL compares ids without a sign.
	 */
	static final Comparator<ClaimCursor> ORDER = Comparator.comparingInt(ClaimCursor::rank)
		.thenComparing(ClaimCursor::runAt)
		.thenComparing((cursor) -> cursor.jobId().getMostSignificantBits(), Long::compareUnsigned)
		.thenComparing((cursor) -> cursor.jobId().getLeastSignificantBits(), Long::compareUnsigned);

	/**
	 * The position before the jobs of a priority that are due from the given time on.
	 */
	static ClaimCursor before(int rank, Instant runAt) {
		return new ClaimCursor(rank, runAt, new UUID(0, 0));
	}

	public static ClaimCursor of(ResultSet row) throws SQLException {
		return new ClaimCursor(row.getInt("rank"), SqlValues.instant(row, "run_at"),
				row.getObject("job_id", UUID.class));
	}

}
