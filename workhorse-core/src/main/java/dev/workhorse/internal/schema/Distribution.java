package dev.workhorse.internal.schema;

import java.util.List;
import java.util.Optional;

import dev.workhorse.internal.sql.DistributedSchemas;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Finds out whether Citus manages a job store. Plain statements would accept and run jobs
 * there, but record no result.
 */
public final class Distribution {

	private static final String FIND_MANAGED_TABLES = """
			select relname
			from pg_dist_partition
			join pg_class on pg_class.oid = logicalrelid
			where relnamespace = to_regnamespace(?) and relname = any (?)
			order by relname
			""";

	private Distribution() {
	}

	public static boolean isDistributed(JdbcTemplate jdbc, String schema) {
		return exists(jdbc, "pg_dist_schema") && JobSchema.isTrue(jdbc,
				"select exists (select from pg_dist_schema where schemaid = to_regnamespace(?))", schema);
	}

	/**
	 * Return the Citus module if it is installed and the schema needs it.
	 */
	static Optional<DistributedSchemas> moduleFor(JdbcTemplate jdbc, String schema) {
		return DistributedSchemas.INSTALLED.filter((module) -> isDistributed(jdbc, schema));
	}

	/**
	 * Refuse a schema in which this node could not run jobs.
	 */
	static void check(JdbcTemplate jdbc, String schema) {
		if (!exists(jdbc, "pg_dist_partition")) {
			return;
		}
		if (isDistributed(jdbc, schema)) {
			if (DistributedSchemas.INSTALLED.isPresent()) {
				return;
			}
			throw new SchemaException(("Schema '%s' is distributed by Citus; add dev.workhorse:workhorse-citus, "
					+ "or keep the jobs in a schema that is not distributed")
				.formatted(schema), null);
		}
		List<String> managed = jdbc.queryForList(FIND_MANAGED_TABLES, String.class, schema,
				SharedSchema.reservedNames().toArray(String[]::new));
		if (!managed.isEmpty()) {
			throw new SchemaException(("Citus manages the tables %s of schema '%s' individually, but a job store can "
					+ "only be distributed as a whole schema; call undistribute_table for each")
				.formatted(managed, schema), null);
		}
	}

	private static boolean exists(JdbcTemplate jdbc, String catalog) {
		return JobSchema.isTrue(jdbc, "select to_regclass(?) is not null", catalog);
	}

}
