package dev.workhorse.internal.sql;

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
			select
			  set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true),
			  set_config('enable_bitmapscan', 'off', true), set_config('jit', 'off', true)
			from (
			  select set_config('workhorse_planner.saved', concat_ws(
			    ',', current_setting('plan_cache_mode'), current_setting('enable_seqscan'),
			    current_setting('enable_bitmapscan'), current_setting('jit')
			  ), true)
			  offset 0
			) as saved""";

	// With auto-commit on, the driver may give each query a transaction of its own. Then
	// nothing is saved, and nothing needs to be restored.
	private static final String RESTORE_SETTINGS = """
			select
			  set_config('plan_cache_mode', saved[1], true), set_config('enable_seqscan', saved[2], true),
			  set_config('enable_bitmapscan', saved[3], true), set_config('jit', saved[4], true),
			  set_config('workhorse_planner.saved', '', true)
			from (select string_to_array(current_setting('workhorse_planner.saved', true), ',') offset 0) as previous (saved)
			where cardinality(saved) > 0""";

	private GenericPlan() {
	}

	static String around(String statement) {
		return APPLY_SETTINGS + ";\n" + statement + ";\n" + RESTORE_SETTINGS;
	}

}
