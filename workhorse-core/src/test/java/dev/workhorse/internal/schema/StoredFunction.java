package dev.workhorse.internal.schema;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A function as PostgreSQL has stored it. Two are equal if they differ only in comments
 * and layout.
 *
 * @param name its name without the schema
 * @param argumentTypes tell it from its overloads
 * @param signature its parameters and result, which {@code create or replace} must keep
 * @param definition everything that follows the name
 */
record StoredFunction(String name, String argumentTypes, String signature, String definition) {

	private static final String FIND = """
			select proname, oidvectortypes(proargtypes), pg_get_function_arguments(oid), pg_get_function_result(oid),
			  pg_get_functiondef(oid)
			from pg_proc
			where pronamespace = to_regnamespace(?) and oid > ?
			order by proname, 2
			""";

	private static final Pattern LITERAL_OR_LAYOUT = Pattern.compile("('[^']*')|(?:\\s|--[^\n]*|\\$function\\$)++");

	static List<StoredFunction> in(JdbcTemplate jdbc, String schema) {
		return find(jdbc, schema, 0);
	}

	/**
	 * Let PostgreSQL read source files, without replacing the functions of the schema.
	 * @param jdbc a single connection to a database that is thrown away afterwards
	 * @param schema has the types that the functions use
	 */
	static Map<FunctionFile, StoredFunction> of(List<FunctionFile> files, JdbcTemplate jdbc, String schema) {
		jdbc.execute("drop schema if exists source cascade; create schema source; set check_function_bodies = off");
		Map<FunctionFile, StoredFunction> functions = new LinkedHashMap<>();
		for (FunctionFile file : files) {
			long newest = jdbc.queryForObject("select max(oid) from pg_proc", Long.class);
			try {
				jdbc.execute(file.sql().replaceFirst("\\$\\{schema}", "source").replace("${schema}", schema));
			}
			catch (DataAccessException ex) {
				throw new IllegalStateException(
						"Correct db/functions/%s: %s".formatted(file.path(), ex.getMostSpecificCause().getMessage()),
						ex);
			}
			functions.put(file, find(jdbc, "source", newest).get(0));
		}
		jdbc.execute("reset check_function_bodies");
		return functions;
	}

	/**
	 * Name the functions that source files add to a schema, change or remove.
	 */
	static List<String> changed(List<FunctionFile> files, JdbcTemplate jdbc, String schema) {
		List<StoredFunction> stored = in(jdbc, schema);
		Collection<StoredFunction> wanted = of(files, jdbc, schema).values();
		return Stream.concat(stored.stream(), wanted.stream())
			.filter((function) -> !stored.contains(function) || !wanted.contains(function))
			.map(StoredFunction::name)
			.distinct()
			.sorted()
			.toList();
	}

	private static List<StoredFunction> find(JdbcTemplate jdbc, String schema, long afterOid) {
		return jdbc.query(FIND,
				(row, index) -> new StoredFunction(row.getString(1), row.getString(2),
						"(%s) returns %s".formatted(row.getString(3), row.getString(4)), normalize(row.getString(5))),
				schema, afterOid);
	}

	private static String normalize(String definition) {
		return LITERAL_OR_LAYOUT.matcher(definition.substring(definition.indexOf('(')))
			.replaceAll((match) -> (match.group(1) != null) ? Matcher.quoteReplacement(match.group(1)) : " ");
	}

	/**
	 * Return the name and the argument types, which identify it among its overloads.
	 */
	String identity() {
		return "%s(%s)".formatted(this.name, this.argumentTypes.replaceAll("\\w+\\.", ""));
	}

	boolean runsAsOwner() {
		return this.definition.contains(" SECURITY DEFINER ");
	}

	boolean canBeReplacedBy(StoredFunction other) {
		return this.name.equals(other.name) && this.signature.equals(other.signature);
	}

}
