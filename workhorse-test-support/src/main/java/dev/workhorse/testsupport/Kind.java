package dev.workhorse.testsupport;

/**
 * The tags of tests that check something other than the behaviour of a feature. Each is
 * also the Maven profile that adds these tests to {@code ./mvnw verify}.
 */
public final class Kind {

	/**
	 * Counts statements, rows, blocks or memory, reads plans, or works at a large size.
	 */
	public static final String COST = "cost";

	/**
	 * Creates, upgrades, exports or checks the schema.
	 */
	public static final String SCHEMA = "schema";

	/**
	 * Races nodes or threads under load, cuts their connections, or starts JVMs, servers
	 * or whole applications of its own.
	 */
	public static final String PROCESS = "process";

	/**
	 * Uses the page in Chromium.
	 */
	public static final String BROWSER = "browser";

	/**
	 * Checks Workhorse against its releases, or with other versions and products.
	 */
	public static final String COMPATIBILITY = "compatibility";

	/**
	 * Checks the code instead of running it. The profile also adds the linters.
	 */
	public static final String LINT = "lint";

	private Kind() {
	}

}
