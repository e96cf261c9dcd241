package dev.workhorse.docs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import dev.workhorse.handler.JobContext;

/**
 * The tenant interceptor of an application that has batch handlers.
 */
public class BatchTenantInterceptor extends TenantInterceptor {

	// tag::batch[]
	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> fields, Callable<T> proceed)
			throws Exception {
		// no tenant here: the handler takes it from each item
		return proceed.call();
	}
	// end::batch[]

}
