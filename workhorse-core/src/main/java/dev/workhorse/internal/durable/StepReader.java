package dev.workhorse.internal.durable;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.sql.OnStandbyException;
import dev.workhorse.internal.sql.SchemaJdbc;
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

	private static final SqlStatement FIND_STEP_VALUE = SqlStatement.load(StepReader.class, "find-step-value.sql");

	private final CallerTransaction transaction;

	private final SchemaJdbc workerJdbc;

	StepReader(CallerTransaction transaction, SchemaJdbc workerJdbc) {
		this.transaction = transaction;
		this.workerJdbc = workerJdbc;
	}

	List<Step> findSteps(SqlParameterSource jobAndSizeLimits) {
		return read(FIND_STEPS, jobAndSizeLimits, (row, index) -> {
			if ("erased".equals(row.getString("kind"))) {
				throw new LeaseLostException("Reading the steps");
			}
			return Step.of(row);
		});
	}

	@Nullable String findValue(UUID jobId, String name) {
		SqlParameterSource values = new MapSqlParameterSource("job_id", jobId).addValue("name", name);
		return read(FIND_STEP_VALUE, values, (row, index) -> Optional.ofNullable(row.getString("value"))).stream()
			.findFirst()
			.orElseThrow(() -> new LeaseLostException("step '%s'".formatted(name)))
			.orElse(null);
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
