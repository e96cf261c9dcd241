package dev.workhorse.internal.operations.reports;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.DeadLetter;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the jobs that run the failure handlers of dead letters.
 */
public final class FailureJobs {

	private static final SqlStatement FIND_FAILURE_JOBS = SqlStatement.load(FailureJobs.class, "find-failure-jobs.sql");

	private final CallerTransaction transaction;

	FailureJobs(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * Return the {@code id} and {@code state} of each failure job, by the id of its dead
	 * letter.
	 */
	public Map<String, Map<String, String>> of(List<DeadLetter> deadLetters) {
		MapSqlParameterSource values = new MapSqlParameterSource("job_ids",
				SqlArrays.of("uuid", deadLetters, DeadLetter::id));
		return this.transaction
			.queryMany(FIND_FAILURE_JOBS, values,
					(row, index) -> Map.entry(row.getString("job_id"),
							Map.of("id", row.getString("failure_job_id"), "state", row.getString("state"))))
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

}
