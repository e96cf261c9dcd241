package dev.workhorse.internal.citus;

/**
 * Generates the helper functions that statements need on a shard: copies of stored
 * functions, trigger functions, and the function that terminates sessions.
 */
final class ShardFunctions {

	private static final String ORIGINAL_SOURCE_START = "\n-- original\n";

	private static final String ORIGINAL_SOURCE_END = "\n; end -- of the original";

	private final ShardNames names;

	ShardFunctions(ShardNames names) {
		this.names = names;
	}

	/**
	 * Generate a copy of a stored function that uses the shard tables. The copy keeps its
	 * name across releases, so running nodes use the new code as soon as a migration
	 * replaces it, as they do without Citus.
	 */
	GeneratedFunction copyForShards(SchemaFunctions.StoredFunction function) {
		String header = header(function);
		int result = header.indexOf("\n RETURNS ");
		String parameters = this.names.rewriteParameters(header.substring(header.indexOf('('), result));
		return new GeneratedFunction(
				this.names.generatedFunctionName(function.name()) + parameters + header.substring(result),
				this.names.rewriteFunctionBody(function.body()));
	}

	/**
	 * Rewrite a trigger function in place so that it works on shards. The original source
	 * is kept for tables that are not shards, such as those of a restored dump.
	 */
	GeneratedFunction adaptTrigger(SchemaFunctions.StoredFunction function) {
		String source = function.body();
		if (source.contains(ORIGINAL_SOURCE_START)) {
			source = source.substring(source.indexOf(ORIGINAL_SOURCE_START) + ORIGINAL_SOURCE_START.length(),
					source.indexOf(ORIGINAL_SOURCE_END));
		}
		source = source.strip().replaceFirst(";$", "");
		return new GeneratedFunction(header(function),
				"begin\nif tg_table_name ~ '_[0-9]+$' then\n" + this.names.rewriteFunctionBody(source) + ";\nend if;"
						+ ORIGINAL_SOURCE_START + source + ORIGINAL_SOURCE_END);
	}

	private static String header(SchemaFunctions.StoredFunction function) {
		String definition = function.definition();
		return definition.substring("CREATE OR REPLACE FUNCTION ".length(), definition.indexOf("\nAS $"));
	}

	/**
	 * Generate a trigger function that fills an identity column, which has no default on
	 * a shard. Rows are sorted by this id, but each Citus node has its own range of the
	 * sequence. So the id's high bits are the current time, and only its low bits come
	 * from the sequence.
	 */
	GeneratedFunction identityTriggerFunction(String name, String column, String sequence) {
		return new GeneratedFunction(
				this.names.generatedFunctionName(name)
						+ "() returns trigger language plpgsql security definer set search_path = pg_catalog, pg_temp",
				"""
						begin
						new.%s := cast(extract(epoch from clock_timestamp()) * 1e6 as bigint) * 1024 + mod(nextval('%s'), 1024);
						return new;
						end"""
					.formatted(column, sequence));
	}

	/**
	 * Generate a function that terminates a session on the data node, and also the
	 * client's session on whose behalf it runs. The client's session would otherwise keep
	 * its locks on other nodes and block shard moves.
	 */
	GeneratedFunction terminateSessionFunction() {
		return new GeneratedFunction(
				this.names.generatedFunctionName("terminate") + "(holder integer) returns boolean language plpgsql",
				"""
						declare
						origin bigint := (select substring(application_name from '^citus_internal gpid=([0-9]+)') from pg_catalog.pg_stat_get_activity(holder));
						ended boolean := pg_catalog.pg_terminate_backend(holder);
						begin
						if ended and origin is not null then
						perform pg_catalog.pg_terminate_backend(origin);
						end if;
						return ended;
						exception when others then
						raise warning 'Could not end the session with the global pid %: %', origin, sqlerrm;
						return ended;
						end""");
	}

}
