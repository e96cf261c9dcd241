package dev.workhorse.docs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;

// tag::stores[]
public record TenantStores(Map<String, DataSource> pools) implements JobStores {

	public static final ThreadLocal<String> tenant = new ThreadLocal<>();

	@Override
	public List<JobStore> all() {
		return this.pools.keySet()
			.stream()
			.map((name) -> JobStore.named(name).inDatabase(this.pools.get(name)))
			.toList();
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
// end::stores[]
