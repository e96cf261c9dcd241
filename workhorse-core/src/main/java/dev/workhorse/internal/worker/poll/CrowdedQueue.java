package dev.workhorse.internal.worker.poll;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collection;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.claim.ClaimCursor;
import dev.workhorse.internal.worker.scan.ScanOverlap;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Polls a queue that is full of jobs of types that this node does not handle. An index by
 * type would slow down every job. Instead, each poll reads the jobs that became due since
 * the previous poll. It also reads the next slice of the older jobs, to find jobs that
 * were committed with an old due time.
 */
final class CrowdedQueue {

	private static final SqlStatement FIND_HANDLED_JOB = SqlStatement.load(CrowdedQueue.class, "find-handled-job.sql");

	private static final int JOBS_PER_SCAN = 2_000;

	/**
	 * How far each poll reads back before the previous one. A job can be committed or
	 * made ready some time after its due time, and would otherwise be missed.
	 */
	private static final Duration SCAN_OVERLAP = Duration.ofSeconds(10);

	private final SchemaJdbc jdbc;

	private final String queue;

	private OffsetDateTime nextScanFromDueTime = OffsetDateTime.MIN;

	/**
	 * Whether the scan of older jobs has reached those without a concurrency key, which
	 * it reads last.
	 */
	private boolean cursorIsInKeylessJobs;

	private ClaimCursor cursor = ClaimCursor.START;

	CrowdedQueue(SchemaJdbc jdbc, String queue) {
		this.jdbc = jdbc;
		this.queue = queue;
	}

	boolean hasReadyJobOfTypes(Collection<String> types) {
		return this.jdbc.extract(FIND_HANDLED_JOB,
				new MapSqlParameterSource("queue", this.queue).addValue("types", SqlArrays.text(types))
					.addValue("since", this.nextScanFromDueTime)
					.addValue("after_keyless", this.cursorIsInKeylessJobs)
					.addValue("after_rank", this.cursor.rank())
					.addValue("after_run_at", ScanOverlap.toSqlTimestamp(this.cursor.runAt()))
					.addValue("after_id", this.cursor.jobId())
					.addValue("max_jobs", JOBS_PER_SCAN),
				this::readResultAndAdvance);
	}

	private boolean readResultAndAdvance(ResultSet row) throws SQLException {
		if (!row.next()) {
			return false;
		}
		if (row.getBoolean("handled")) {
			// Do not advance the scan positions, so that later polls find this job again
			// until it is claimed.
			return true;
		}
		this.nextScanFromDueTime = row.getObject("at", OffsetDateTime.class).minus(SCAN_OVERLAP);
		this.cursorIsInKeylessJobs = row.getBoolean("keyless");
		this.cursor = (row.getObject("job_id") != null) ? ClaimCursor.of(row) : ClaimCursor.START;
		return false;
	}

}
