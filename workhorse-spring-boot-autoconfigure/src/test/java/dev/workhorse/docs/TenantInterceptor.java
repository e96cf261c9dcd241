package dev.workhorse.docs;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.EmitCall;
import dev.workhorse.observation.EnqueueCall;
import dev.workhorse.observation.WorkhorseInterceptor;

import org.springframework.stereotype.Component;

// tag::interceptor[]
@Component
public class TenantInterceptor implements WorkhorseInterceptor {

	// wherever your application keeps the current tenant
	public static final ThreadLocal<String> tenant = new ThreadLocal<>();

	@Override
	public <T> T aroundEnqueue(EnqueueCall call, Supplier<T> proceed) {
		call.traceContext(fields());
		return proceed.get();
	}

	@Override
	public <T> T aroundEmit(EmitCall call, Supplier<T> proceed) {
		call.traceContext(fields());
		return proceed.get();
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
		String previous = tenant.get();
		// a recurring job has no stored tenant
		tenant.set(fields.getOrDefault("tenant", job.concurrencyKey()));
		try {
			return proceed.call();
		}
		finally {
			tenant.set(previous);
		}
	}

	private static Map<String, String> fields() {
		String current = tenant.get();
		return (current != null) ? Map.of("tenant", current) : Map.of();
	}

}
// end::interceptor[]
