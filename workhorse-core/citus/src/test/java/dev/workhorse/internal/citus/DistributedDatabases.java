package dev.workhorse.internal.citus;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.citus.CitusSchemas;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.DatabaseVariant;
import dev.workhorse.testsupport.TestDatabase;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Gives the core's tests a distributed schema. Without a cluster, each table is its own
 * shard.
 */
public final class DistributedDatabases implements DatabaseVariant {

	private static final String CREATE_CLOCK = """
			set citus.enable_ddl_propagation = off;
			create schema workhorse_test;
			create table workhorse_test.clock_offset (
			only_row boolean primary key default true, shift interval not null default '0', frozen_at timestamptz);
			insert into workhorse_test.clock_offset default values
			""";

	/** Tests set the clock and look for waiting sessions on the coordinator. */
	private static final String REACH_DATA_NODES = """
			set citus.enable_ddl_propagation = off;
			create function copy_clock() returns trigger language plpgsql as $$
			begin
			perform run_command_on_workers(
			format('update workhorse_test.clock_offset set shift = %L, frozen_at = %L', new.shift, new.frozen_at));
			return null;
			end $$;
			create trigger copy_clock after update on workhorse_test.clock_offset for each row execute function copy_clock();
			create view public.pg_stat_activity as select * from citus_stat_activity;
			do $$ begin execute format('alter database %I set search_path = public, pg_catalog', current_database()); end $$
			""";

	private final Map<TestDatabase, Cluster> clusters = new ConcurrentHashMap<>();

	private final Map<TestDatabase, JdbcTemplate> templates = new ConcurrentHashMap<>();

	@Override
	public TestDatabase create(Consumer<DataSource> migration) {
		if (!Cluster.isGiven()) {
			return TestDatabase.create("functions", withStandInCatalog(migration));
		}
		Cluster cluster = new Cluster();
		cluster.nodes.subList(0, 2).forEach((node) -> cluster.on(node).execute(CREATE_CLOCK));
		cluster.coordinator.execute(REACH_DATA_NODES);
		migration.accept(cluster.database.dataSource());
		CitusSchemas.distribute(cluster.database.dataSource(), "workhorse");
		this.clusters.put(cluster.database, cluster);
		this.templates.put(cluster.database, new FixtureTemplate(cluster));
		return cluster.database;
	}

	@Override
	public TestDatabase borrow(Consumer<DataSource> migration) {
		return (Cluster.isGiven()) ? create(migration) : TestDatabase.borrow("functions_with_clock",
				withStandInCatalog(migration).andThen(DatabaseClock::install));
	}

	private static Consumer<DataSource> withStandInCatalog(Consumer<DataSource> migration) {
		return migration.andThen((dataSource) -> StandInCatalog.create(new JdbcTemplate(dataSource), ""))
			.andThen(migration);
	}

	@Override
	public JdbcTemplate jdbc(TestDatabase database) {
		return this.templates.computeIfAbsent(database, DatabaseVariant.super::jdbc);
	}

	@Override
	public void drop(TestDatabase database) {
		this.templates.remove(database);
		Optional.ofNullable(this.clusters.remove(database)).ifPresentOrElse(Cluster::close, database::close);
	}

}
