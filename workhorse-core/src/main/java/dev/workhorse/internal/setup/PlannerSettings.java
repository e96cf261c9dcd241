package dev.workhorse.internal.setup;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The worker's planner settings, which force index scans and generic plans, and disable
 * JIT. Every statement of the worker has a suitable index, and reads only a small part of
 * a table. PostgreSQL would still choose a sequential scan if it last saw the tables
 * empty, or has to guess a {@code limit}, and JIT compilation would cost more than
 * running the statement. With these settings each statement has only one sensible plan,
 * so it is cached: planning every execution would take longer than running a small batch.
 */
public final class PlannerSettings {

	/**
	 * The statements that apply these settings to a session.
	 */
	public static final String SQL = "set enable_seqscan = off; set enable_bitmapscan = off; "
			+ "set jit = off; set plan_cache_mode = force_generic_plan";

	private static final Pattern SETTING = Pattern.compile("set (\\S+) = ([^;]+)");

	private PlannerSettings() {
	}

	public static Map<String, String> byName() {
		Map<String, String> values = new LinkedHashMap<>();
		SETTING.matcher(SQL).results().forEach((setting) -> values.put(setting.group(1), setting.group(2)));
		return values;
	}

}
