package dev.workhorse.internal.sql;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.internal.setup.PlannerSettings;

/**
 * Surrounds a statement with two queries, which apply the worker's planner settings and
 * then restore the previous ones. All three share a round trip. The queries are strings
 * instead of SQL files, because they must run in the session that plans the statement,
 * even with Citus.
 * <p>
 * The settings are local to the transaction. So if the statement fails, the rollback
 * restores them, also that to a savepoint.
 */
final class GenericPlan {

	// "offset 0" makes PostgreSQL save the settings before it changes them.
	private static final String APPLY_SETTINGS = """
			select %s
			from (select set_config('workhorse_planner.saved', concat_ws(',', %s), true) offset 0) as saved"""
		.formatted(forEachSetting("set_config('{name}', '{value}', true)"),
				forEachSetting("current_setting('{name}')"));

	// With auto-commit on, the driver may give each query a transaction of its own. Then
	// nothing is saved, and nothing needs to be restored.
	private static final String RESTORE_SETTINGS = """
			select %s, set_config('workhorse_planner.saved', '', true)
			from (select string_to_array(current_setting('workhorse_planner.saved', true), ',') offset 0) as previous (saved)
			where cardinality(saved) > 0"""
		.formatted(forEachSetting("set_config('{name}', saved[{position}], true)"));

	private GenericPlan() {
	}

	static String around(String statement) {
		return APPLY_SETTINGS + ";\n" + statement + ";\n" + RESTORE_SETTINGS;
	}

	private static String forEachSetting(String template) {
		List<String> calls = new ArrayList<>();
		PlannerSettings.byName()
			.forEach((name,
					value) -> calls.add(template.replace("{name}", name)
						.replace("{value}", value)
						.replace("{position}", String.valueOf(calls.size() + 1))));
		return String.join(", ", calls);
	}

}
