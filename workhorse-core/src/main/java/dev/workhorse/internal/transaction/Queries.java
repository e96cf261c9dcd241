package dev.workhorse.internal.transaction;

import java.util.List;
import java.util.function.Function;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * Runs queries on a job store. The implementation chooses the connection.
 */
public interface Queries {

	<T> T execute(Function<Session, T> call);

	default <T> List<T> query(SqlStatement statement, SqlParameterSource values, RowMapper<T> row) {
		return execute((session) -> session.jdbc().query(statement, values, row));
	}

	/**
	 * Run a query that PostgreSQL would plan at each call,
	 * {@linkplain SchemaJdbc#withGenericPlans() with a plan that it keeps}.
	 */
	default <T> List<T> queryWithGenericPlan(SqlStatement statement, SqlParameterSource values, RowMapper<T> row) {
		return execute((session) -> session.jdbc().withGenericPlans().query(statement, values, row));
	}

	/**
	 * Run a query that selects many jobs or follows the links between jobs. It runs
	 * {@linkplain Settings#NO_JIT_OR_SEQSCAN with PostgreSQL's sequential scans and JIT
	 * compilation turned off}.
	 */
	default <T> List<T> queryMany(SqlStatement statement, SqlParameterSource values, RowMapper<T> row) {
		return execute((session) -> session.with(Settings.NO_JIT_OR_SEQSCAN,
				() -> session.jdbc().query(statement, values, row)));
	}

}
