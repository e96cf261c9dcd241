package dev.workhorse.testsupport;

import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * Keeps each thread's tenant, for a subclass that implements {@code JobStores}. This
 * module is built before that interface.
 */
public abstract class TenantScope {

	private static final ThreadLocal<@Nullable String> tenant = new ThreadLocal<>();

	public @Nullable String current() {
		return tenant.get();
	}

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
