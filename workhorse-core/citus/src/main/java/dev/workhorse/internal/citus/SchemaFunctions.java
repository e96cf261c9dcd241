package dev.workhorse.internal.citus;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.workhorse.internal.schema.SharedSchema;
import dev.workhorse.internal.sql.SqlText;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Reads the functions that migrations have created in a job store's schema, and finds out
 * which of them call which.
 */
final class SchemaFunctions {

	static final List<String> WORKHORSE_OBJECT_NAMES = SharedSchema.reservedNames();

	/**
	 * Matches SQL that writes or locks, and so must not run on a shard that is being
	 * moved. Changing a setting does not count, because reads do that in read-only
	 * transactions. Neither does a session-level advisory lock, which the SQL function
	 * {@code end_transactions} takes only to test whether another session holds it.
	 */
	private static final String WRITE_OR_LOCK_REGEX = "\\b(insert|update|delete|merge|share|pg_\\w*advisory_xact_\\w+)\\b";

	private static final String FIND_FUNCTIONS = """
			select proname, prosrc, pg_get_functiondef(oid) as definition, prorettype = to_regtype('trigger') as is_trigger,
			prosecdef
			from pg_proc
			where pronamespace = to_regnamespace(?) and proname = any (?) and prokind = 'f'
			order by oid
			""";

	private final List<StoredFunction> functions;

	SchemaFunctions(JdbcTemplate jdbc, String schema) {
		this.functions = jdbc.query(FIND_FUNCTIONS,
				(row, index) -> new StoredFunction(row.getString("proname"), row.getString("prosrc"),
						row.getString("definition"), row.getBoolean("is_trigger"), row.getBoolean("prosecdef")),
				schema, WORKHORSE_OBJECT_NAMES.toArray(String[]::new));
	}

	boolean isEmpty() {
		return this.functions.isEmpty();
	}

	List<StoredFunction> all() {
		return this.functions;
	}

	/**
	 * Return a pattern that matches SQL that writes or locks, directly or through a
	 * function.
	 */
	Pattern writeOrLockPattern() {
		return Pattern.compile(WRITE_OR_LOCK_REGEX + "|" + regexForCallsTo(containingOrCalling(WRITE_OR_LOCK_REGEX)));
	}

	/**
	 * Return the names of the functions whose code contains a pattern, and of their
	 * direct and indirect callers.
	 */
	Set<String> containingOrCalling(String regex) {
		// Overloaded functions share a name, so concatenate their code.
		Map<String, String> code = this.functions.stream()
			.collect(
					Collectors.toMap(StoredFunction::name, (function) -> SqlText.withoutComments(function.definition()),
							(first, second) -> first + "\n" + second));
		Set<String> names = new HashSet<>();
		Set<String> found = functionsMatching(regex, code);
		while (names.addAll(found)) {
			code.keySet().removeAll(found);
			found = functionsMatching(regexForCallsTo(found), code);
		}
		return names;
	}

	private static Set<String> functionsMatching(String regex, Map<String, String> code) {
		Predicate<String> matches = Pattern.compile(regex).asPredicate();
		return code.keySet().stream().filter((name) -> matches.test(code.get(name))).collect(Collectors.toSet());
	}

	private static String regexForCallsTo(Set<String> functions) {
		return "\\.(" + String.join("|", functions) + ")\\(";
	}

	/**
	 * A function in the catalog.
	 *
	 * @param name its name without the schema
	 * @param body its source
	 * @param definition the statement that creates or replaces it
	 * @param trigger whether it is a trigger's function
	 * @param runsAsOwner whether it has the rights of its owner instead of its caller
	 */
	record StoredFunction(String name, String body, String definition, boolean trigger, boolean runsAsOwner) {

	}

}
