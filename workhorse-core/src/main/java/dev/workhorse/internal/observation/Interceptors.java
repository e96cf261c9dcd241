package dev.workhorse.internal.observation;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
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
	 * Warn about each interceptor in a chain that overrides {@code aroundAttempt} but not
	 * {@code aroundBatch}, and so would miss batch handlers.
	 */
	public static void warnIfBatchesAreMissed(WorkhorseInterceptor interceptor) {
		if (interceptor instanceof Interceptors chain) {
			warnIfBatchesAreMissed(chain.outer());
			warnIfBatchesAreMissed(chain.inner());
		}
		else if (overrides(interceptor, "aroundAttempt") && !overrides(interceptor, "aroundBatch")) {
			SetupWarnings.shared()
				.report(SetupWarning.UNINTERCEPTED_BATCHES,
						"{} does not apply to batch handlers; override aroundBatch as well as aroundAttempt",
						interceptor.getClass().getName());
		}
	}

	private static boolean overrides(WorkhorseInterceptor interceptor, String name) {
		return Arrays.stream(ClassUtils.getUserClass(interceptor).getMethods())
			.anyMatch((method) -> method.getName().equals(name)
					&& method.getDeclaringClass() != WorkhorseInterceptor.class);
	}

}
