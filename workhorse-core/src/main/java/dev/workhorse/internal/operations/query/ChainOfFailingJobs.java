package dev.workhorse.internal.operations.query;

import java.util.List;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.ErrorGroup;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Work that keeps failing while each failing job is replaced (superseded) by a newer one.
 * No single job then has many attempts or stays an open dead letter, so the chain is
 * counted as a whole.
 *
 * @param schedule the recurring job, or {@code null} if the jobs are replaced by newer
 * requests with the same key
 * @param queue the queue of the live jobs
 * @param error the latest error
 * @param keepsFailing whether the failures alone are enough to report the chain, without
 * counting postponements
 */
public record ChainOfFailingJobs(@Nullable String schedule, String queue, ErrorGroup error, boolean keepsFailing) {

	private static final SqlStatement FIND_FAILING_CHAINS = SqlStatement.load(ChainOfFailingJobs.class,
			"find-failing-chains.sql");

	public static List<ChainOfFailingJobs> findAll(CallerTransaction transaction) {
		return transaction.queryMany(FIND_FAILING_CHAINS,
				new MapSqlParameterSource("min_setbacks", BlockedReasons.ATTEMPTS_NEEDING_ATTENTION),
				(row, index) -> new ChainOfFailingJobs(row.getString("schedule"), row.getString("queue"),
						ErrorGroups.readSupersededGroup(row), row.getBoolean("keeps_failing")));
	}

}
