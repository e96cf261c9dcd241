package dev.workhorse.docs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.WorkhorseInterceptor;

import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;

// tag::interceptor[]
@Component
class SuspensionInterceptor implements WorkhorseInterceptor {

	private final Suspensions suspensions;

	// lazy, because interceptors are created before the bean Jobs
	SuspensionInterceptor(@Lazy Suspensions suspensions) {
		this.suspensions = suspensions;
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
		this.suspensions.postponeIfSuspended(job);
		return proceed.call();
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> fields, Callable<T> proceed)
			throws Exception {
		jobs.forEach(this.suspensions::postponeIfSuspended);
		return proceed.call();
	}

}
// end::interceptor[]
