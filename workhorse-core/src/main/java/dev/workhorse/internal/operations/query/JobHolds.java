package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueueTuning;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds out what keeps a job from running.
 */
final class JobHolds {

	private static final SqlStatement FIND_HOLDS = SqlStatement.load(JobHolds.class, "find-holds.sql");

	private static final SqlStatement FIND_REACHED_LIMITS = SqlStatement.load(JobHolds.class,
			"find-reached-limits.sql");

	private JobHolds() {
	}

	static List<JobHold> find(CallerTransaction transaction, UUID jobId, QueueTuning queue) {
		QueueLimits limits = queue.effective();
		MapSqlParameterSource values = new MapSqlParameterSource("id", jobId).addValue("ordered", queue.isOrdered())
			.addValue("concurrency", limits.concurrency(), Types.INTEGER)
			.addValue("total", limits.totalConcurrency(), Types.INTEGER)
			.addValue("per_key", limits.concurrencyPerKey(), Types.INTEGER);
		addRate(values, "starts", "period_ms", limits.rate());
		addRate(values, "key_starts", "key_period_ms", limits.ratePerKey());
		List<JobHold> holds = new ArrayList<>(transaction.query(FIND_HOLDS, values, JobHolds::hold));
		holds.addAll(transaction.query(FIND_REACHED_LIMITS, values, JobHolds::hold));
		return List.copyOf(holds);
	}

	private static void addRate(MapSqlParameterSource values, String starts, String period,
			QueueLimits.@Nullable Rate rate) {
		values.addValue(starts, (rate != null) ? rate.starts() : null, Types.INTEGER)
			.addValue(period, (rate != null) ? rate.period().toMillis() : null, Types.BIGINT);
	}

	private static JobHold hold(ResultSet row, int index) throws SQLException {
		return new Hold(row.getString("kind"), row.getString("name"), row.getString("filter"),
				row.getString("concurrency_key"), row.getObject("max", Integer.class),
				row.getObject("job_id", UUID.class), SqlValues.instantOrNull(row, "until"));
	}

	private record Hold(String kind, @Nullable String name, @Nullable String filter, @Nullable String concurrencyKey,
			@Nullable Integer limit, @Nullable UUID jobId, @Nullable Instant until) implements JobHold {
	}

}
