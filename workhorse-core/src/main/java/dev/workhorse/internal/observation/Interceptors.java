package dev.workhorse.internal.observation;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.EmitCall;
import dev.workhorse.observation.EnqueueCall;
import dev.workhorse.observation.WorkhorseInterceptor;

import org.springframework.util.ClassUtils;

/**
 * Chains two interceptors.
 *
 * @param outer runs first and wraps the inner interceptor
 * @param inner wraps the call itself
 */
public record Interceptors(WorkhorseInterceptor outer, WorkhorseInterceptor inner) implements WorkhorseInterceptor {

	@Override
	public <T> T aroundEnqueue(EnqueueCall call, Supplier<T> proceed) {
		return this.outer.aroundEnqueue(call, () -> this.inner.aroundEnqueue(call, proceed));
	}

	@Override
	public <T> T aroundEmit(EmitCall call, Supplier<T> proceed) {
		return this.outer.aroundEmit(call, () -> this.inner.aroundEmit(call, proceed));
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) throws Exception {
		return this.outer.aroundAttempt(job, traceContext, () -> this.inner.aroundAttempt(job, traceContext, proceed));
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		return this.outer.aroundBatch(jobs, traceContexts, () -> this.inner.aroundBatch(jobs, traceContexts, proceed));
	}

	/**
	 * Refuse an interceptor in a chain that overrides {@code aroundAttempt} but not
	 * {@code aroundBatch}, if there is a batch handler. That handler would run without
	 * whatever the interceptor sets or checks, such as a tenant.
	 */
	public static void requireBatchesAreCovered(WorkhorseInterceptor interceptor,
			Collection<HandlerDefinition> handlers) {
		if (interceptor instanceof Interceptors chain) {
			requireBatchesAreCovered(chain.outer(), handlers);
			requireBatchesAreCovered(chain.inner(), handlers);
			return;
		}
		List<String> batchTypes = handlers.stream()
			.filter((handler) -> handler.batching() != null)
			.map(HandlerDefinition::type)
			.sorted()
			.toList();
		if (!batchTypes.isEmpty() && overrides(interceptor, "aroundAttempt")
				&& !overrides(interceptor, "aroundBatch")) {
			throw new IllegalStateException(("The batch handlers of %s would run without the interceptor %s, which "
					+ "overrides aroundAttempt but not aroundBatch; override aroundBatch too, and just return "
					+ "proceed.call() there if batches need nothing")
				.formatted(batchTypes, ClassUtils.getUserClass(interceptor).getName()));
		}
	}

	private static boolean overrides(WorkhorseInterceptor interceptor, String name) {
		return Arrays.stream(ClassUtils.getUserClass(interceptor).getMethods())
			.anyMatch((method) -> method.getName().equals(name)
					&& method.getDeclaringClass() != WorkhorseInterceptor.class);
	}

}
