package dev.workhorse.internal.operations.query;

import java.util.Collection;
import java.util.List;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Measures where and how badly job types fail, so that alerts can tell an outage from one
 * bad job. It reads only stored data, so a web node or a restarted node gives the same
 * answer as the node on which the jobs failed.
 */
public final class FailingTypes {

	private static final SqlStatement MEASURE_FAILING_TYPES = SqlStatement.load(FailingTypes.class,
			"measure-failing-types.sql");

	private static final SqlStatement MEASURE_SUCCEEDING_SCHEDULES = SqlStatement.load(FailingTypes.class,
			"measure-succeeding-schedules.sql");

	private final CallerTransaction transaction;

	public FailingTypes(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public List<FailingType> measure(Collection<String> types) {
		MapSqlParameterSource values = new MapSqlParameterSource("types", SqlArrays.text(types))
			.addValue("min_attempts", BlockedReasons.ATTEMPTS_NEEDING_ATTENTION)
			.addValue("max_scanned", ListedRow.MAX_SCANNED_ROWS);
		return this.transaction.queryMany(MEASURE_FAILING_TYPES, values,
				(row, index) -> new FailingType(row.getString("queue"), row.getString("type"),
						row.getLong("dead_letters"), row.getLong("retrying_jobs"), row.getLong("blocked_keys"),
						row.getDouble("failure_ratio")));
	}

	public List<SucceedingSchedules> measureSchedules(Collection<String> types) {
		return this.transaction.queryMany(MEASURE_SUCCEEDING_SCHEDULES,
				new MapSqlParameterSource("types", SqlArrays.text(types)),
				(row, index) -> new SucceedingSchedules(row.getString("queue"), row.getString("type"),
						row.getDouble("ratio")));
	}

	/**
	 * How the recurring jobs of one type in one queue fare.
	 *
	 * @param queue the queue
	 * @param type the job type
	 * @param ratio the share of them that are on time and succeed
	 */
	public record SucceedingSchedules(String queue, String type, double ratio) {
	}

	/**
	 * The unsuccessful jobs of one type in one queue.
	 *
	 * @param queue the queue
	 * @param type the job type
	 * @param deadLetters the dead letters that still need attention
	 * @param retryingJobs the jobs that are being retried or postponed
	 * @param blockedKeys the ordered keys in which a due job waits behind one that has
	 * failed repeatedly
	 * @param failureRatio the share of failing jobs among the type's failing and
	 * succeeded jobs in all queues, in the worst period that ends now. Only the longest
	 * period may have fewer than ten jobs.
	 */
	public record FailingType(String queue, String type, long deadLetters, long retryingJobs, long blockedKeys,
			double failureRatio) {
	}

}
