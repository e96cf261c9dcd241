package dev.workhorse.internal.citus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.workhorse.internal.sql.SchemaName;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Finds and applies the changes that a job store's Citus-distributed schema needs for
 * this release, such as missing functions and triggers. Must run in a transaction.
 */
final class Installation {

	private static final String FIND_SHARDS = """
			select relname, shard_name(logicalrelid, shardid)
			from pg_dist_shard
			join pg_class on pg_class.oid = logicalrelid
			where relnamespace = to_regnamespace(?) and relname = any (?)
			""";

	private static final String FIND_VIEWS = """
			select relname, rtrim(pg_get_viewdef(oid), ';')
			from pg_class
			where relnamespace = to_regnamespace(?) and relname = any (?) and relkind = 'v'
			""";

	/**
	 * Finds Workhorse's stored functions that Citus has not copied to the data nodes.
	 */
	private static final String FIND_LOCAL_FUNCTIONS = """
			select proname
			from pg_proc
			where pronamespace = to_regnamespace(?) and proname = any (?)
			and not exists (select from pg_dist_object where classid = to_regclass('pg_proc') and objid = pg_proc.oid)
			""";

	/**
	 * Builds the {@code revoke} statements for {@code security definer} functions. Citus
	 * copies a function to the data nodes with its grants, but does not revoke the
	 * default grant to {@code public}.
	 */
	private static final String BUILD_REVOKE_STATEMENTS = """
			select format('revoke execute on function %s from public', cast(oid as regprocedure))
			from pg_proc
			where pronamespace = to_regnamespace(?) and proname = any (?)
			and prosecdef and not has_function_privilege('public', oid, 'execute')
			""";

	private static final String FIND_IDENTITY_COLUMNS = """
			select relname, attname, pg_get_serial_sequence(cast(cast(attrelid as regclass) as text), attname) as sequence,
			exists (select from pg_trigger where tgrelid = attrelid and tgname = ? || attname) as has_trigger
			from pg_attribute
			join pg_class on pg_class.oid = attrelid
			where relnamespace = to_regnamespace(?) and relname = any (?) and attidentity <> ''
			""";

	private static final String FIND_FUNCTION_HASHES = """
			select left(split_part(prosrc, ?, 2), 32) from pg_proc where pronamespace = to_regnamespace(?)
			""";

	private static final String LACKS_REPLICA_IDENTITY = """
			select exists (select from pg_class where oid = to_regclass(?) and relreplident = 'd')
			""";

	private final JdbcTemplate jdbc;

	private final String schema;

	private final String[] workhorseObjectNames = SchemaFunctions.WORKHORSE_OBJECT_NAMES.toArray(String[]::new);

	private final Set<String> installedFunctionHashes;

	private final List<String> pendingStatements = new ArrayList<>();

	private Installation(JdbcTemplate jdbc, String schema) {
		this.jdbc = jdbc;
		this.schema = schema;
		this.installedFunctionHashes = new HashSet<>(
				jdbc.queryForList(FIND_FUNCTION_HASHES, String.class, GeneratedFunction.HASH_PREFIX, schema));
	}

	/**
	 * Configure the current transaction so that Citus allows triggers on distributed
	 * tables, functions that refer to another node's tables, and both kinds of change
	 * together.
	 */
	static void allowChanges(JdbcTemplate jdbc) {
		jdbc.execute("set local citus.enable_unsafe_triggers = on; set local check_function_bodies = off; "
				+ "set local citus.multi_shard_modify_mode = sequential");
	}

	/**
	 * Apply the pending changes under an advisory lock, and return their number.
	 */
	static int applyPendingChanges(JdbcTemplate jdbc, String schema) {
		lock(jdbc, schema);
		allowChanges(jdbc);
		List<String> changes = pendingChanges(jdbc, schema);
		changes.forEach(jdbc::execute);
		return changes.size();
	}

	static void lock(JdbcTemplate jdbc, String schema) {
		jdbc.queryForList("select pg_advisory_xact_lock(hashtextextended(?, 0))", "workhorse functions of " + schema);
	}

	static List<String> pendingChanges(JdbcTemplate jdbc, String schema) {
		return new Installation(jdbc, schema).findPendingChanges();
	}

	private List<String> findPendingChanges() {
		Map<String, String> shards = queryAsMap(FIND_SHARDS);
		List<String> localFunctions = this.jdbc.queryForList(FIND_LOCAL_FUNCTIONS, String.class, this.schema,
				this.workhorseObjectNames);
		// Restrict the search path, so that PostgreSQL prints every name in a definition
		// with its schema.
		this.jdbc.execute("set local search_path = pg_catalog");
		SchemaFunctions functions = new SchemaFunctions(this.jdbc, this.schema);
		ShardNames names = new ShardNames(this.schema, shards, queryAsMap(FIND_VIEWS), functions);
		ShardFunctions writer = new ShardFunctions(names);
		for (SchemaFunctions.StoredFunction function : functions.all()) {
			if (localFunctions.contains(function.name())) {
				// Create the function again, because Citus could not copy it to the data
				// nodes when it was first created.
				this.pendingStatements.add(function.definition());
			}
			// Skip "security definer" functions: shards do not need them, and everyone
			// could execute a copy.
			if (names.needsCopyForShards(function.name()) && !function.runsAsOwner()) {
				addIfNotInstalled(function.trigger() ? writer.adaptTrigger(function) : writer.copyForShards(function));
			}

		}
		this.pendingStatements.addAll(this.jdbc.queryForList(BUILD_REVOKE_STATEMENTS, String.class, this.schema,
				localFunctions.toArray(String[]::new)));
		addIfNotInstalled(writer.terminateSessionFunction());
		for (SqlStatement statement : Statements.ALL) {
			addIfNotInstalled(StatementFunction.of(statement, this.jdbc, this.schema).generateFunction(names));
		}
		addIdentityColumnTriggers(names, writer);
		addChangelogReplicaIdentity();
		return this.pendingStatements;
	}

	private void addIfNotInstalled(GeneratedFunction function) {
		if (!this.installedFunctionHashes.contains(function.hash())) {
			this.pendingStatements.add(function.sql());
		}
	}

	private void addIdentityColumnTriggers(ShardNames names, ShardFunctions writer) {
		this.jdbc.query(FIND_IDENTITY_COLUMNS, (row) -> {
			String table = row.getString("relname");
			String column = row.getString("attname");
			String function = "fill_" + table + "_" + column;
			addIfNotInstalled(writer.identityTriggerFunction(function, column, row.getString("sequence")));
			if (!row.getBoolean("has_trigger")) {
				this.pendingStatements.add("create trigger %s before insert on %s.%s for each row execute function %s()"
					.formatted(ShardNames.PREFIX + column, SchemaName.quoteIfKeyword(this.schema), table,
							names.generatedFunctionName(function)));
			}
		}, ShardNames.PREFIX, this.schema, this.workhorseObjectNames);
	}

	// Citus needs a replica identity to move a table, and Liquibase's table has no
	// primary key. In a shared schema the table belongs to the application, so it is left
	// alone.
	private void addChangelogReplicaIdentity() {
		String table = SchemaName.quoteIfKeyword(this.schema) + ".databasechangelog";
		if (queryIsTrue(LACKS_REPLICA_IDENTITY + " and has_table_privilege(to_regclass(?), 'select')", table, table)
				&& queryIsTrue("select bool_and(author = 'workhorse') from " + table)) {
			this.pendingStatements.add("alter table " + table + " replica identity full");
		}
	}

	private boolean queryIsTrue(String query, Object... values) {
		return Boolean.TRUE.equals(this.jdbc.queryForObject(query, Boolean.class, values));
	}

	private Map<String, String> queryAsMap(String query) {
		Map<String, String> found = new HashMap<>();
		RowCallbackHandler add = (row) -> found.put(row.getString(1), row.getString(2));
		this.jdbc.query(query, add, this.schema, this.workhorseObjectNames);
		return found;
	}

}
