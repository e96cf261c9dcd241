package dev.workhorse.internal.schema;

import java.util.List;
import java.util.Optional;

import dev.workhorse.internal.sql.DistributedSchemas;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Detects whether Citus distributes a job store. Without Workhorse's module for Citus, a
 * node would accept and run jobs in such a store, but fail to record their results.
 */
public final class Distribution {

	private static final String FIND_CITUS_MANAGED_TABLES = """
			select relname
			from pg_dist_partition
			join pg_class on pg_class.oid = logicalrelid
			where relnamespace = to_regnamespace(?) and relname = any (?)
			order by relname
			""";

	private Distribution() {
	}

	public static boolean isDistributed(JdbcTemplate jdbc, String schema) {
		return catalogTableExists(jdbc, "pg_dist_schema") && JobSchema.isTrue(jdbc,
				"select exists (select from pg_dist_schema where schemaid = to_regnamespace(?))", schema);
	}

	/**
	 * Return Workhorse's optional module for Citus, if it is installed and Citus
	 * distributes the schema.
	 */
	static Optional<DistributedSchemas> citusModuleFor(JdbcTemplate jdbc, String schema) {
		return DistributedSchemas.INSTALLED.filter((module) -> isDistributed(jdbc, schema));
	}

	/**
	 * Throw if Citus distributes the schema but Workhorse's module for Citus is missing,
	 * or if Citus manages single tables of the schema instead of the schema as a whole.
	 */
	static void requireSupportedCitusSetup(JdbcTemplate jdbc, String schema) {
		if (!catalogTableExists(jdbc, "pg_dist_partition")) {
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
		List<String> managed = jdbc.queryForList(FIND_CITUS_MANAGED_TABLES, String.class, schema,
				SharedSchema.reservedNames().toArray(String[]::new));
		if (!managed.isEmpty()) {
			throw new SchemaException(("Citus manages the tables %s of schema '%s' individually, but a job store can "
					+ "only be distributed as a whole schema; call undistribute_table for each")
				.formatted(managed, schema), null);
		}
	}

	/**
	 * Refuse an outdated store if it is distributed. Upgrading a distributed store blocks
	 * the other nodes, so a node never starts that upgrade automatically.
	 */
	static void refuseOutdatedIfDistributed(JdbcTemplate jdbc, String schema, int found) {
		if (isDistributed(jdbc, schema)) {
			throw outdatedSchemaError(schema, found);
		}
	}

	private static SchemaException outdatedSchemaError(String schema, int found) {
		// Version 0 cannot be upgraded in place, because Citus rejects the statements
		// that rewrite its rows.
		String remedy = (found == 0) ? "restore a dump of it into a local schema, upgrade that, then distribute it"
				: "stop its nodes, then call CitusSchemas.upgrade(dataSource, \"%s\")".formatted(schema);
		return new SchemaException("Distributed schema '%s' is at version %d, but version %d is needed; %s"
			.formatted(schema, found, JobSchema.VERSION, remedy), null);
	}

	/**
	 * Upgrade a distributed store within the caller's transaction, using the same SQL
	 * that creates one.
	 */
	public static void upgrade(JdbcTemplate jdbc, String schema, int version) {
		Integer found = JobSchema.version(jdbc, schema, true);
		if (found == null || !isDistributed(jdbc, schema)) {
			throw new SchemaException(("Schema '%s' has no distributed job store; check its name, "
					+ "or set workhorse.schema.mode=migrate to upgrade a local one")
				.formatted(schema), null);
		}
		if (found == 0) {
			throw outdatedSchemaError(schema, found);
		}
		if (found < version) {
			jdbc.execute(SchemaScripts.upgradeInOneTransaction(schema, found, version));
		}
	}

	private static boolean catalogTableExists(JdbcTemplate jdbc, String catalog) {
		return JobSchema.isTrue(jdbc, "select to_regclass(?) is not null", catalog);
	}

}
