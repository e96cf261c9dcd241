package dev.workhorse.benchmarks;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.testsupport.TenantScope;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Job stores with a schema each in the benchmark's database.
 */
final class SchemaStores extends TenantScope implements JobStores {

	private final List<JobStore> all;

	SchemaStores(List<JobStore> all) {
		this.all = all;
	}

	static SchemaStores create(JdbcTemplate jdbc, int count) {
		List<JobStore> stores = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			String name = "store_" + i;
			jdbc.execute("create schema " + name + ";" + SchemaSql.create(name));
			stores.add(JobStore.named(name).inSchema(name));
		}
		return new SchemaStores(stores);
	}

	void drop(JdbcTemplate jdbc) {
		this.all.forEach((store) -> jdbc.execute("drop schema " + store.schema() + " cascade"));
	}

	@Override
	public List<JobStore> all() {
		return this.all;
	}

}
