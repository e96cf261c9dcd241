package dev.workhorse.internal.citus;

/**
 * Writes the functions that statements need on a shard, besides their own.
 */
final class ShardFunctions {

	private static final String ORIGINAL = "\n-- original\n";

	private static final String END_OF_ORIGINAL = "\n; end -- of the original";

	private final ShardNames names;

	ShardFunctions(ShardNames names) {
		this.names = names;
	}

	/**
	 * Copy a function of the schema. The copy's name has no version, so a migration
	 * reaches running nodes as it does without Citus.
	 */
	GeneratedFunction copy(SchemaFunctions.Stored function) {
		String header = header(function);
		int result = header.indexOf("\n RETURNS ");
		String parameters = this.names.inParameters(header.substring(header.indexOf('('), result));
		return new GeneratedFunction(this.names.generated(function.name()) + parameters + header.substring(result),
				this.names.inFunction(function.body()));
	}

	/**
	 * Change a trigger's function in place. It keeps its source for tables that are no
	 * shards, such as those of a restored dump.
	 */
	GeneratedFunction adaptTrigger(SchemaFunctions.Stored function) {
		String source = function.body();
		if (source.contains(ORIGINAL)) {
			source = source.substring(source.indexOf(ORIGINAL) + ORIGINAL.length(), source.indexOf(END_OF_ORIGINAL));
		}
		source = source.strip().replaceFirst(";$", "");
		return new GeneratedFunction(header(function), "begin\nif tg_table_name ~ '_[0-9]+$' then\n"
				+ this.names.inFunction(source) + ";\nend if;" + ORIGINAL + source + END_OF_ORIGINAL);
	}

	private static String header(SchemaFunctions.Stored function) {
		String definition = function.definition();
		return definition.substring("CREATE OR REPLACE FUNCTION ".length(), definition.indexOf("\nAS $"));
	}

	/**
	 * Fill an identity column, which has no default on a shard. The clock comes first
	 * because ids order rows, and each node has its own range of the sequence.
	 */
	GeneratedFunction fillIdentity(String name, String column, String sequence) {
		return new GeneratedFunction(
				this.names.generated(name)
						+ "() returns trigger language plpgsql security definer set search_path = pg_catalog, pg_temp",
				"""
						begin
						new.%s := cast(extract(epoch from clock_timestamp()) * 1e6 as bigint) * 1024 + mod(nextval('%s'), 1024);
						return new;
						end"""
					.formatted(column, sequence));
	}

	/**
	 * End a session on the data node, and the client's session that it works for. That
	 * one would keep its locks on other nodes, and block moves.
	 */
	GeneratedFunction terminate() {
		return new GeneratedFunction(
				this.names.generated("terminate") + "(holder integer) returns boolean language plpgsql",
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
