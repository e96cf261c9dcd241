package dev.workhorse.internal.worker.pause;

import java.time.Duration;
import java.util.List;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Ends the pauses of job types and concurrency keys, and returns the jobs that claims
 * have parked for them. Only the thread of the {@code JobPromoter} uses it.
 */
public final class ParkedJobs {

	private static final SqlStatement RETURN_PARKED_JOBS = SqlStatement.load(ParkedJobs.class,
			"return-parked-jobs.sql");

	private static final int MAX_JOBS_PER_STATEMENT = 1_000;

	/**
	 * How long to wait after a check for each group of parked jobs that it has read, so
	 * that many pauses do not make polls more expensive.
	 */
	private static final Duration WAIT_PER_GROUP = Duration.ofMillis(10);

	private final SchemaJdbc jdbc;

	/** When to look again for parked jobs without a pause, by the {@link NodeClock}. */
	private long nextCheckAt = NodeClock.nanos();

	/**
	 * Whether the last statement has changed anything. More jobs may then be left, or a
	 * claim may have parked some meanwhile.
	 */
	private boolean returning;

	public ParkedJobs(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Return the next parked jobs whose pause has ended.
	 * @param pauseEnded whether the poll has found a pause whose time is over
	 * @param anyParked whether the poll has found parked jobs
	 * @return the queues of the returned jobs
	 */
	public List<String> returnSome(boolean pauseEnded, boolean anyParked) {
		if (!pauseEnded && !this.returning && !(anyParked && NodeClock.nanos() - this.nextCheckAt >= 0)) {
			return List.of();
		}
		return this.jdbc.queryOne(RETURN_PARKED_JOBS, new MapSqlParameterSource("max_jobs", MAX_JOBS_PER_STATEMENT),
				(row, index) -> {
					List<String> queues = SqlValues.texts(row, "queues");
					this.returning = !queues.isEmpty() || row.getBoolean("any_ended");
					this.nextCheckAt = NodeClock.nanos() + WAIT_PER_GROUP.toNanos() * row.getLong("groups");
					return queues;
				});
	}

}
