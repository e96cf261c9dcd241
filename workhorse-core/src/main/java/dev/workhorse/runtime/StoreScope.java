package dev.workhorse.runtime;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import dev.workhorse.JobStoreException;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.StoreLoops;
import dev.workhorse.observation.WorkhorseInterceptor;
import org.slf4j.MDC;

/**
 * Runs handlers and other work with the application's current tenant set to the tenant
 * that owns a job store.
 *
 * @param stores the application's job stores, which also set the tenant
 * @param name the name of the store
 */
record StoreScope(JobStores stores, String name) implements WorkhorseInterceptor {

	private static final ThreadLocal<String> storeOfRunningHandler = new ThreadLocal<>();

	/**
	 * Whether this thread runs a handler of the store.
	 */
	static boolean isRunningHandlerOf(String store) {
		return store.equals(storeOfRunningHandler.get());
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) throws Exception {
		// No need to remove this entry: the code that runs the attempt restores the MDC
		// afterwards.
		MDC.put(StoreLoops.MDC_KEY, this.name);
		storeOfRunningHandler.set(this.name);
		try {
			return callAsTenant(proceed);
		}
		finally {
			storeOfRunningHandler.remove();
		}
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		return aroundAttempt(jobs.get(0), Map.of(), proceed);
	}

	<T> T callAsTenant(Callable<T> work) throws Exception {
		return this.stores.callIn(this.name, () -> {
			String current = this.stores.current();
			if (!this.name.equals(current)) {
				throw new JobStoreException(
						"JobStores.current() returns '%s' within callIn(\"%s\", ...); make callIn set the tenant that current() reads"
							.formatted(current, this.name),
						null);
			}
			return work.call();
		});
	}

}
