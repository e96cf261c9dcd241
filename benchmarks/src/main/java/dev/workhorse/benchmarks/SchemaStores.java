package dev.workhorse.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.SchemaSql;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Job stores with a schema each in the benchmark's database.
 *
 * @param all the stores
 */
record SchemaStores(List<JobStore> all) implements JobStores {

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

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
	public String current() {
		return tenant.get();
	}

	@Override
	public <T> T callIn(String store, Callable<T> work) throws Exception {
		String previous = tenant.get();
		tenant.set(store);
		try {
			return work.call();
		}
		finally {
			tenant.set(previous);
		}
	}

}
