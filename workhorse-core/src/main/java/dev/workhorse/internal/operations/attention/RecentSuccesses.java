package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.ErrorGroup;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Tells from the success counts of the last minutes whether enough jobs of a type still
 * succeed, while some of its jobs fail or are postponed.
 */
final class RecentSuccesses {

	private static final SqlStatement FIND_SUCCEEDING_TYPES = SqlStatement.load(RecentSuccesses.class,
			"find-succeeding-types.sql");

	/**
	 * Looks for successes among the jobs that were enqueued just before and after a given
	 * job.
	 */
	private static final SqlStatement FIND_NEARBY_SUCCESSES = SqlStatement.load(RecentSuccesses.class,
			"find-nearby-successes.sql");

	/**
	 * How far the stored success counts may lag behind, because nodes store them only
	 * once a minute.
	 */
	private static final Duration HISTORY_LAG = Duration.ofSeconds(70);

	/**
	 * How many jobs enqueued just before a failing job, and how many just after it, are
	 * searched for successes.
	 */
	private static final int MAX_NEIGHBORING_JOBS_SCANNED = 2_500;

	/**
	 * The max number of newly failing error groups for which successes are looked up in
	 * the jobs themselves. If more groups begin to fail at once, an outage is likely, so
	 * the others are not examined.
	 */
	private static final int MAX_NEW_ERROR_GROUPS_EXAMINED = 3;

	private final CallerTransaction transaction;

	private final Duration period;

	RecentSuccesses(CallerTransaction transaction) {
		this(transaction, Duration.ofMinutes(15));
	}

	RecentSuccesses(CallerTransaction transaction, Duration period) {
		this.period = period;
		this.transaction = transaction;
	}

	/**
	 * Return the items whose type has fewer successes than expected.
	 */
	<T> List<T> withTooFewSuccesses(List<T> items, Function<T, ExpectedSuccesses> expectation) {
		if (items.isEmpty()) {
			return List.of();
		}
		List<ExpectedSuccesses> expected = items.stream().map(expectation).toList();
		MapSqlParameterSource values = new MapSqlParameterSource("types",
				SqlArrays.of("text", expected, ExpectedSuccesses::type))
			.addValue("minutes", (int) this.period.toMinutes())
			.addValue("successes", SqlArrays.of("bigint", expected, ExpectedSuccesses::successes))
			.addValue("since", SqlArrays.of("text", expected, (each) -> each.since().toString()));
		List<T> missing = new ArrayList<>(items);
		missing.removeAll(this.transaction.queryMany(FIND_SUCCEEDING_TYPES, values,
				(row, index) -> items.get(row.getInt("place") - 1)));
		return missing;
	}

	/**
	 * Return the error groups that began to fail so recently that the stored success
	 * counts do not cover that time yet, but whose job type has had enough successes
	 * meanwhile. Those successes are looked up in the jobs themselves.
	 */
	List<ErrorGroup> newGroupsWithEnoughSuccesses(List<ErrorGroup> groups, int successesForEachJob, Instant now) {
		Instant since = now.minus(HISTORY_LAG);
		return groups.stream()
			.filter((group) -> group.firstAt().isAfter(since)
					&& successesForEachJob * group.jobs() <= MAX_NEIGHBORING_JOBS_SCANNED)
			.limit(MAX_NEW_ERROR_GROUPS_EXAMINED)
			.filter((group) -> hasSuccessesAmongNeighboringJobs(group.latestJob(), group.type(),
					successesForEachJob * group.jobs(), since))
			.toList();
	}

	boolean succeededNear(UUID jobId, String type, Instant since) {
		return hasSuccessesAmongNeighboringJobs(jobId, type, 1, since);
	}

	/**
	 * Whether enough jobs of a type have succeeded among those enqueued just before and
	 * after a job.
	 */
	private boolean hasSuccessesAmongNeighboringJobs(UUID jobId, String type, long successes, Instant since) {
		MapSqlParameterSource values = new MapSqlParameterSource("job_id", jobId).addValue("type", type)
			.addValue("successes", successes)
			.addValue("since", SqlValues.utc(since))
			.addValue("max_scanned", MAX_NEIGHBORING_JOBS_SCANNED);
		return !this.transaction.query(FIND_NEARBY_SUCCESSES, values, (row, index) -> true).isEmpty();
	}

	/**
	 * The recent successes that a job type must have to count as healthy.
	 *
	 * @param type the job type
	 * @param successes how many there must be
	 * @param since the latest success must be no earlier than the minute that contains
	 * this time, or else within the last three minutes
	 */
	record ExpectedSuccesses(String type, long successes, Instant since) {
	}

}
