package dev.workhorse.internal.citus;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import dev.workhorse.internal.schema.Distribution;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.StatementForm;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Turns SQL statements into function calls if Citus distributes the job store's schema,
 * and otherwise leaves them unchanged. Distribution is detected at the first statement,
 * because a job store can be used before its node starts.
 */
final class FunctionForm implements StatementForm {

	private final String schema;

	/**
	 * How statements are sent: as function calls or as plain SQL. It is {@code null}
	 * until it is known whether Citus distributes the schema.
	 */
	private volatile @Nullable StatementForm detectedForm;

	FunctionForm(String schema) {
		this.schema = schema;
	}

	@Override
	public SqlStatement of(SqlStatement statement, JdbcTemplate jdbc) {
		StatementForm form = this.detectedForm;
		if (form == null) {
			SchemaFunctions functions = new SchemaFunctions(jdbc, this.schema);
			if (functions.isEmpty()) {
				// The job store's schema does not exist yet and may still be created as a
				// distributed one, so check again at the next statement.
				return statement.inSchema(this.schema);
			}
			form = Distribution.isDistributed(jdbc, this.schema) ? asFunctionCalls(functions.writeOrLockPattern())
					: (plain, connection) -> plain.inSchema(this.schema);
			this.detectedForm = form;
		}
		return form.of(statement, jdbc);
	}

	/**
	 * Return a converter that replaces each statement by a call of an equivalent
	 * function. The pattern matches the statements that write or lock.
	 */
	private StatementForm asFunctionCalls(Pattern writers) {
		Map<SqlStatement, SqlStatement> calls = new ConcurrentHashMap<>();
		return (statement, jdbc) -> {
			SqlStatement call = calls.get(statement);
			if (call == null) {
				// Avoid computeIfAbsent, which would hold the map's lock while the query
				// for the statement's types waits for a connection.
				call = StatementFunction.of(statement, jdbc, this.schema)
					.call(this.schema, writers.matcher(statement.text()).find());
				calls.put(statement, call);
			}
			return call;
		};
	}

}
