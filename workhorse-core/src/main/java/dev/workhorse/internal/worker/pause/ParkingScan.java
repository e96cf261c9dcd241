package dev.workhorse.internal.worker.pause;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Parks the paused jobs that no claim meets, such as those behind a parked job in an
 * ordered key. Each poll reads one slice of each queue that has parked jobs. Only the
 * thread of the {@code JobPromoter} uses it.
 */
public final class ParkingScan {

	/** The max number of jobs that one statement reads in order to park them. */
	public static final int MAX_JOBS = 1_000;

	private static final SqlStatement PARK_NEXT_JOBS = SqlStatement.load(ParkingScan.class, "park-next-jobs.sql");

	private final SchemaJdbc jdbc;

	private final Map<String, Cursor> cursorsByQueue = new HashMap<>();

	/** The queues whose last slice had paused jobs, and was not the last. */
	private final Set<String> unfinished = new HashSet<>();

	public ParkingScan(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Park the paused jobs in the next slice of some queues.
	 * @param polled the queues in which the poll has found parked jobs
	 * @return whether to call this again at once
	 */
	public boolean parkSome(List<String> polled) {
		this.unfinished.addAll(polled);
		this.unfinished.removeIf((queue) -> !parkNextSlice(queue));
		return !this.unfinished.isEmpty();
	}

	private boolean parkNextSlice(String queue) {
		Cursor after = this.cursorsByQueue.getOrDefault(queue, Cursor.START);
		MapSqlParameterSource values = new MapSqlParameterSource("queue", queue).addValue("after_rank", after.rank())
			.addValue("after_run_at", after.runAt())
			.addValue("after_id", after.jobId())
			.addValue("max_jobs", MAX_JOBS);
		return this.jdbc.queryOne(PARK_NEXT_JOBS, values, (row, index) -> {
			Cursor next = Cursor.read(row);
			this.cursorsByQueue.put(queue, next);
			return row.getLong("jobs") > 0 && !next.equals(Cursor.START);
		});
	}

	private record Cursor(int rank, String runAt, UUID jobId) {

		static final Cursor START = new Cursor(Short.MIN_VALUE, "-infinity", new UUID(0, 0));

		static Cursor read(ResultSet row) throws SQLException {
			UUID jobId = row.getObject("job_id", UUID.class);
			return (jobId != null) ? new Cursor(row.getInt("rank"), SqlValues.instant(row, "run_at").toString(), jobId)
					: START;
		}

	}

}
