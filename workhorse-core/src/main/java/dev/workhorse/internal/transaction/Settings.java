package dev.workhorse.internal.transaction;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.workhorse.internal.setup.PlannerSettings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Settings of PostgreSQL that a call changes {@linkplain Session#with while it runs}.
 *
 * @param values the value of each setting, by name
 */
public record Settings(Map<String, String> values) {

	/**
	 * Turns off JIT compilation and sequential scans. PostgreSQL compiles a statement if
	 * its estimated cost is high, as for any recursive query, and then spends seconds on
	 * a handful of rows. It would also scan a table once per job, which looks cheap if
	 * nearly all links or children belong to one job.
	 */
	public static final Settings NO_JIT_OR_SEQSCAN = new Settings(Map.of("jit", "off", "enable_seqscan", "off"));

	/**
	 * The planner settings of the worker's connections. They force generic plans, because
	 * planning would cost more than changing a job.
	 */
	public static final Settings WORKER_PLANNER_SETTINGS = new Settings(Map.copyOf(PlannerSettings.byName()));

	private static final SqlStatement CHANGE_SETTINGS = SqlStatement.load(Settings.class, "change-settings.sql");

	/**
	 * Apply the settings until the transaction ends.
	 * @return the values that they had before
	 */
	Settings apply(SchemaJdbc jdbc) {
		List<Map.Entry<String, String>> entries = List.copyOf(this.values.entrySet());
		MapSqlParameterSource arrays = new MapSqlParameterSource("names",
				SqlArrays.of("text", entries, Map.Entry::getKey))
			.addValue("settings", SqlArrays.of("text", entries, Map.Entry::getValue));
		return new Settings(jdbc
			.query(CHANGE_SETTINGS, arrays, (row, index) -> Map.entry(row.getString("name"), row.getString("previous")))
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
	}

}
