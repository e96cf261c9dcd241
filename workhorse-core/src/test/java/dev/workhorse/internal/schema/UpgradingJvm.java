package dev.workhorse.internal.schema;

import java.util.List;

import com.zaxxer.hikari.HikariDataSource;

/**
 * Another JVM that creates schemas at the last release, and upgrades them.
 */
public final class UpgradingJvm {

	static final List<String> SCHEMAS = List.of("first", "second");

	private UpgradingJvm() {
	}

	/**
	 * Takes a JDBC URL.
	 */
	public static void main(String[] args) {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(args[0]);
			for (String schema : SCHEMAS) {
				new SchemaMigrator(pool, schema, JobSchema.VERSION - 1).migrate();
				new SchemaMigrator(pool, schema, JobSchema.VERSION + 1).migrate();
			}
		}
	}

}
