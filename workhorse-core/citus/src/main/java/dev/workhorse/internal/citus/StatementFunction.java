package dev.workhorse.internal.citus;

import java.nio.charset.StandardCharsets;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.workhorse.internal.setup.PlannerSettings;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlText;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCallback;
import org.springframework.util.DigestUtils;

/**
 * Wraps one SQL statement in a function, with the parameter and result types that
 * PostgreSQL infers. The function's name contains a hash of the statement, so that two
 * releases can run at once.
 */
final class StatementFunction {

	/**
	 * Caches each statement with the parameter and result types that PostgreSQL inferred
	 * for it. All job stores share the cache, because the types are the same in each.
	 */
	private static final Map<String, StatementFunction> CACHE_BY_STATEMENT = new ConcurrentHashMap<>();

	/**
	 * The worker's planner settings. They are set on the function, because a connection's
	 * settings do not reach the data node.
	 */
	private static final String WORKER_PLANNER_SETTINGS = PlannerSettings.SQL.replace(";", "");

	private static final Pattern BACKGROUND_WORK_DIRECTORIES = Pattern.compile("/(worker|maintenance|recurring)/");

	/**
	 * Replacements for type names that the driver reports, but that a function's result
	 * column cannot have.
	 */
	private static final Map<String, String> COLUMN_TYPE_SUBSTITUTES = Map.of("bigserial", "int8", "serial", "int4",
			"void", "text");

	private final SqlStatement statement;

	/**
	 * The name and type of each question mark in the statement, in order.
	 */
	private final List<NameAndType> placeholders = new ArrayList<>();

	private final List<NameAndType> parameters;

	private final List<NameAndType> columns = new ArrayList<>();

	private boolean returnsRows;

	private StatementFunction(SqlStatement statement, JdbcTemplate jdbc, String schema) {
		this.statement = statement;
		for (SqlStatement step : statement.inSchema(schema).steps()) {
			PreparedStatementCallback<Boolean> describe = (prepared) -> recordParametersAndColumns(step, prepared);
			this.returnsRows = Objects.requireNonNull(jdbc.execute(step.text(), describe));
		}
		this.parameters = this.placeholders.stream().distinct().toList();
	}

	/**
	 * Record the parameter types of one step (one of the SQL commands in the statement's
	 * file), and use its columns as the function's result.
	 * @return whether the step returns rows
	 */
	private boolean recordParametersAndColumns(SqlStatement step, PreparedStatement prepared) throws SQLException {
		ParameterMetaData types = prepared.getParameterMetaData();
		for (int index = 0; index < step.parameters().size(); index++) {
			this.placeholders.add(new NameAndType(step.parameters().get(index), types.getParameterTypeName(index + 1)));
		}
		this.columns.clear();
		ResultSetMetaData result = prepared.getMetaData();
		if (result == null) {
			this.columns.add(new NameAndType("changed", "int4"));
		}
		for (int column = 1; result != null && column <= result.getColumnCount(); column++) {
			String type = result.getColumnTypeName(column);
			this.columns
				.add(new NameAndType(result.getColumnLabel(column), COLUMN_TYPE_SUBSTITUTES.getOrDefault(type, type)));
		}
		if (this.columns.isEmpty()) {
			this.columns.add(new NameAndType("nothing", "bool"));
		}
		return result != null;
	}

	/**
	 * Ask PostgreSQL for the parameter and result types of a statement, without running
	 * it.
	 */
	static StatementFunction of(SqlStatement statement, JdbcTemplate jdbc, String schema) {
		String key = statement.path() + statement.text();
		StatementFunction function = CACHE_BY_STATEMENT.get(key);
		if (function == null) {
			function = new StatementFunction(statement, jdbc, schema);
			CACHE_BY_STATEMENT.put(key, function);
		}
		return function;
	}

	private String name() {
		String path = this.statement.path();
		String file = path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.')).replace('-', '_');
		String hash = DigestUtils
			.md5DigestAsHex((path + this.statement.text() + signature()).getBytes(StandardCharsets.UTF_8));
		return file.substring(0, Math.min(file.length(), 40)) + "_" + hash.substring(0, 16);
	}

	private String signature() {
		return "(bigint%s) returns table (%s)".formatted(
				this.parameters.stream().map((parameter) -> ", " + parameter.type()).collect(Collectors.joining()),
				joinOutputColumns((column) -> " " + column.type()));
	}

	GeneratedFunction generateFunction(ShardNames names) {
		Iterator<NameAndType> next = this.placeholders.iterator();
		List<String> steps = SqlText.statements(names.rewriteStatement(Pattern.compile("\\?")
			.matcher(this.statement.text())
			.replaceAll((placeholder) -> "\\$" + (this.parameters.indexOf(next.next()) + 2))));
		String sql = steps.get(steps.size() - 1);
		// All SQL commands of the file but the last only take locks. Run them inside the
		// same function: as separate calls, Citus could commit them, and so release the
		// locks, before the last command runs.
		String locks = steps.subList(0, steps.size() - 1)
			.stream()
			.map((step) -> "declare step record; begin for step in\n" + step + "\nloop end loop; end;\n")
			.collect(Collectors.joining());
		// Use a loop instead of "return query", because only a loop converts a domain to
		// its base type.
		String run = this.returnsRows
				? "for %s in\n%s\nloop return next; end loop;".formatted(joinOutputColumns((column) -> ""), sql)
				: sql + ";\nget diagnostics out_0 = row_count; return next;";
		String settings = BACKGROUND_WORK_DIRECTORIES.matcher(this.statement.path()).find() ? WORKER_PLANNER_SETTINGS
				: "";
		return new GeneratedFunction(
				names.generatedFunctionName(name()) + signature() + " language plpgsql " + settings,
				"#variable_conflict use_column\nbegin\n" + locks + run + "\nend");
	}

	/**
	 * Build the query that calls this function on the store's data node. Counting the
	 * rows of a distributed table makes Citus route the query to that node, and passing
	 * the count as an argument keeps the coordinator from calling the function itself.
	 * Citus cannot see that the function writes, so for a writing statement the query
	 * includes a delete that matches no row. That makes the call wait for a shard move
	 * and take part in two-phase commit.
	 */
	SqlStatement call(String schema, boolean writes) {
		String arguments = this.parameters.stream()
			.map((parameter) -> ", cast(:%s as %s)".formatted(parameter.name(), parameter.type()))
			.collect(Collectors.joining());
		String query = (writes ? "with writes as (delete from workhorse.key_secret where id = 0) " : "") + "select "
				+ joinOutputColumns((column) -> " as \"" + column.name() + "\"")
				+ " from (select count(*) as n from workhorse.key_secret) as here cross join lateral workhorse."
				+ ShardNames.PREFIX + name() + "(here.n" + arguments + ") as result";
		return this.statement.asFunctionCall(query).inSchema(schema);
	}

	private String joinOutputColumns(Function<NameAndType, String> suffix) {
		return IntStream.range(0, this.columns.size())
			.mapToObj((index) -> "out_" + index + suffix.apply(this.columns.get(index)))
			.collect(Collectors.joining(", "));
	}

	private record NameAndType(String name, String type) {

	}

}
