package dev.workhorse.internal.citus;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Makes the schema {@code workhorse} look distributed on plain PostgreSQL.
 */
final class StandInCatalog {

	private StandInCatalog() {
	}

	/**
	 * Create the parts of Citus's catalog that Workhorse reads.
	 * @param suffix what the name of a shard adds to that of its table
	 */
	static void create(JdbcTemplate jdbc, String suffix) {
		jdbc.execute("""
				create table pg_dist_schema as select to_regnamespace('workhorse') as schemaid;
				create table pg_dist_partition as
				select cast(oid as regclass) as logicalrelid from pg_class
				where relnamespace = to_regnamespace('workhorse') and relkind = 'r';
				create view pg_dist_shard as select logicalrelid, 1 as shardid from pg_dist_partition;
				create view pg_dist_object as select tableoid as classid, oid as objid from pg_proc;
				create function shard_name(regclass, integer) returns text return cast($1 as text) || '%s';
				grant select on all tables in schema public to public
				""".formatted(suffix));
	}

}
