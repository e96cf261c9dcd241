package dev.workhorse.autoconfigure;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.EmitCall;
import dev.workhorse.observation.EnqueueCall;
import dev.workhorse.observation.WorkhorseInterceptor;
import org.slf4j.MDC;

/**
 * Propagates SLF4J MDC values from the thread that enqueues a job to the thread that runs
 * its handler. The values are stored with the job, in its trace context.
 */
final class MdcInterceptor implements WorkhorseInterceptor {

	private static final String TRACE_CONTEXT_KEY_PREFIX = "mdc.";

	private final List<String> keys;

	/**
	 * Create an interceptor.
	 * @param keys the keys of the MDC whose values are carried
	 */
	MdcInterceptor(List<String> keys) {
		this.keys = keys;
	}

	@Override
	public <T> T aroundEnqueue(EnqueueCall call, Supplier<T> proceed) {
		call.traceContext(currentMdcValues());
		return proceed.get();
	}

	@Override
	public <T> T aroundEmit(EmitCall call, Supplier<T> proceed) {
		call.traceContext(currentMdcValues());
		return proceed.get();
	}

	private Map<String, String> currentMdcValues() {
		Map<String, String> values = new LinkedHashMap<>();
		for (String key : this.keys) {
			String value = MDC.get(key);
			if (value != null) {
				values.put(TRACE_CONTEXT_KEY_PREFIX + key, value);
			}
		}
		return values;
	}

	/**
	 * Put the stored values into the MDC. The worker restores the previous MDC after the
	 * attempt.
	 */
	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) throws Exception {
		for (String key : this.keys) {
			String value = traceContext.get(TRACE_CONTEXT_KEY_PREFIX + key);
			if (value != null) {
				MDC.put(key, value);
			}
			else {
				MDC.remove(key);
			}
		}
		return proceed.call();
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		Map<String, String> shared = new HashMap<>(traceContexts.get(0));
		traceContexts.forEach((context) -> shared.entrySet().retainAll(context.entrySet()));
		return aroundAttempt(jobs.get(0), shared, proceed);
	}

}
