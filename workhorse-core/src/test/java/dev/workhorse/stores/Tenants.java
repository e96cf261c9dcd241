package dev.workhorse.stores;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The tenants of an application, with a {@code DataSource} that routes to the current
 * one.
 */
final class Tenants extends AbstractRoutingDataSource implements JobStores {

	final Map<String, JobStore> stores = new ConcurrentHashMap<>();

	private static final ThreadLocal<String> current = new InheritableThreadLocal<>();

	Tenants(@Nullable DataSource fallback, JobStore... stores) {
		Map<Object, Object> targets = new HashMap<>();
		for (JobStore store : stores) {
			this.stores.put(store.name(), store);
			if (store.dataSource() != null) {
				targets.put(store.name(), store.dataSource());
			}
		}
		setTargetDataSources(targets);
		setDefaultTargetDataSource(fallback);
		afterPropertiesSet();
	}

	WorkhorseBuilder builder() {
		return Workhorse.builder(this).stores(this);
	}

	TransactionTemplate transaction() {
		return new TransactionTemplate(new JdbcTransactionManager(this));
	}

	@Override
	protected Object determineCurrentLookupKey() {
		return current();
	}

	@Override
	public Collection<JobStore> all() {
		return this.stores.values();
	}

	@Override
	public String current() {
		return current.get();
	}

	@Override
	public <T> T callIn(String store, Callable<T> work) throws Exception {
		String before = current.get();
		current.set(store);
		try {
			return work.call();
		}
		finally {
			current.set(before);
		}
	}

}
