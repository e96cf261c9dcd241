package dev.workhorse.internal.schema;

import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.function.SingletonSupplier;

/**
 * Distinguishes Workhorse's database objects from the application's objects in the same
 * schema.
 */
public final class SharedSchema {

	private static final Pattern CREATED_OBJECT_NAME = Pattern.compile(
			"create (?:or replace |unique |unlogged )?(?:table|view|function|domain|sequence|index) (?:if not exists )?(?:workhorse\\.)?(\\w+)");

	/**
	 * The names of all objects that the schema scripts create. {@code queue_rate} is
	 * reserved too, because a table of that name identifies version 0.
	 */
	private static final Supplier<List<String>> RESERVED_NAMES = SingletonSupplier.of(
			() -> Stream
				.concat(Stream.of("queue_rate"),
						CREATED_OBJECT_NAME.matcher(SchemaScripts.creationSql("workhorse"))
							.results()
							.map((match) -> match.group(1)))
				.toList());

	private static final String FIND_CONFLICTING_NAMES = """
			select name
			from (
			select relname, relnamespace from pg_class
			union select proname, pronamespace from pg_proc
			union select typname, typnamespace from pg_type
			) as object (name, namespace)
			where namespace = to_regnamespace(?) and name = any (?)
			order by name
			""";

	private SharedSchema() {
	}

	/**
	 * The names of Workhorse's tables, indexes, functions and types.
	 */
	public static List<String> reservedNames() {
		return RESERVED_NAMES.get();
	}

	/**
	 * Refuse a schema that has no job store yet, but already has an object with one of
	 * Workhorse's names.
	 */
	static void requireNoNameConflicts(JdbcTemplate jdbc, String schema) {
		List<String> taken = jdbc.queryForList(FIND_CONFLICTING_NAMES, String.class, schema,
				reservedNames().toArray(String[]::new));
		if (!taken.isEmpty() && !taken.containsAll(List.of("job_run", "schema_version"))) {
			throw new SchemaException(
					"Workhorse needs the names %s in schema '%s'; rename these objects, or give the store its own schema"
						.formatted(taken, schema),
					null);
		}
	}

}
