package dev.workhorse.shop;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;

import org.springframework.stereotype.Component;

@Component
record Tenants(Map<String, HikariDataSource> pools) implements JobStores {

	static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

	@Override
	public List<JobStore> all() {
		return this.pools.keySet()
			.stream()
			.map((name) -> JobStore.named(name).inDatabase(this.pools.get(name)))
			.toList();
	}

	@Override
	public String current() {
		return CURRENT.get();
	}

	@Override
	public <T> T callIn(String store, Callable<T> work) throws Exception {
		String previous = CURRENT.get();
		CURRENT.set(store);
		try {
			return work.call();
		}
		finally {
			CURRENT.set(previous);
		}
	}

}
