package dev.workhorse.internal.durable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.OnStandbyException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * Reads the steps that a job has stored. It accepts no answer from a standby, because a
 * step that is missing there would run again.
 */
final class StepReader {

	private static final SqlStatement FIND_STEPS = SqlStatement.load(StepReader.class, "find-steps.sql");

	private static final SqlStatement FIND_STEP_VALUES = SqlStatement.load(StepReader.class, "find-step-values.sql");

	private final CallerTransaction transaction;

	private final SchemaJdbc workerJdbc;

	StepReader(CallerTransaction transaction, SchemaJdbc workerJdbc) {
		this.transaction = transaction;
		this.workerJdbc = workerJdbc;
	}

	List<Step> findSteps(UUID jobId, int maxBytes) {
		SqlParameterSource values = new MapSqlParameterSource("job_id", jobId).addValue("max_bytes", maxBytes)
			.addValue("max_rows", HeapShare.MAX_STEPS + 1);
		return read(FIND_STEPS, values, (row, index) -> {
			if (index == HeapShare.MAX_STEPS) {
				throw new InvalidRequestException("steps",
						"at most %,d on this heap (raise the max heap)".formatted(HeapShare.MAX_STEPS), "more");
			}
			if ("erased".equals(row.getString("kind"))) {
				throw new LeaseLostException("Reading the steps");
			}
			return Step.of(row);
		});
	}

	/**
	 * Read the values of steps. The first one must exist, or the job has been erased.
	 */
	Map<String, @Nullable String> findValues(UUID jobId, List<String> names) {
		SqlParameterSource values = new MapSqlParameterSource("job_id", jobId).addValue("names", SqlArrays.text(names));
		Map<String, @Nullable String> found = new HashMap<>();
		read(FIND_STEP_VALUES, values,
				(row, index) -> Map.entry(row.getString("name"), Optional.ofNullable(row.getString("value"))))
			.forEach((entry) -> found.put(entry.getKey(), entry.getValue().orElse(null)));
		if (!found.containsKey(names.get(0))) {
			throw new LeaseLostException("step '%s'".formatted(names.get(0)));
		}
		return found;
	}

	private <T> List<T> read(SqlStatement statement, SqlParameterSource values, RowMapper<T> mapper) {
		RowMapper<T> onPrimary = (row, index) -> {
			if ("standby".equals(row.getString("kind"))) {
				throw new OnStandbyException("read the job's steps");
			}
			return mapper.mapRow(row, index);
		};
		try {
			return this.transaction.onConfirmedPrimary().query(statement, values, onPrimary);
		}
		catch (OnStandbyException ex) {
			// After a switchover, the application's whole pool can stay on the demoted
			// server. The worker's connections have claimed the job on the primary.
			return this.workerJdbc.query(statement, values, onPrimary);
		}
	}

}
