package dev.workhorse.observation;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.handler.JobContext;

/**
 * Intercepts job attempts, and the calls that enqueue jobs, invoke tasks or emit events,
 * for example to trace them. An exception from an interceptor reaches the caller or fails
 * the attempt.
 * <p>
 * As a bean, an interceptor is created before Workhorse. Inject beans that need Workhorse
 * with {@code @Lazy}, or the start fails with a dependency cycle.
 */
public interface WorkhorseInterceptor {

	/**
	 * Wraps a call that requests jobs, such as {@code Queue.enqueue} or {@code
	 * Conductor.invoke}.
	 * @param call the intercepted call
	 * @param proceed performs the call; invoke it once
	 * @param <T> the type of the result
	 * @return what {@code proceed} returned
	 */
	default <T> T aroundEnqueue(EnqueueCall call, Supplier<T> proceed) {
		return proceed.get();
	}

	/**
	 * Wraps a call that emits an event. The subscribers' jobs are created later, outside
	 * this call.
	 * @param call the intercepted call
	 * @param proceed performs the call; invoke it once
	 * @param <T> the type of the result
	 * @return what {@code proceed} returned
	 */
	default <T> T aroundEmit(EmitCall call, Supplier<T> proceed) {
		return proceed.get();
	}

	/**
	 * Wraps a handler on its thread, including reading the payload and writing the
	 * result. It also wraps the transaction of a transactional handler, so it sees a
	 * failed commit.
	 * @param job the attempt
	 * @param traceContext what was stored with the job
	 * @param proceed runs the handler; to be called once
	 * @param <T> the type of the result
	 * @return what {@code proceed} returned
	 * @throws Exception what {@code proceed} threw
	 */
	default <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed)
			throws Exception {
		return proceed.call();
	}

	/**
	 * Run around the call of a batch handler and its transaction. {@link #aroundAttempt}
	 * is not called for these jobs. If you override that method, a worker with a batch
	 * handler starts only if you override this one too.
	 * @param <T> the type of the result
	 * @param jobs the attempts, all of one type and queue
	 * @param traceContexts the trace context of each job, in the same order
	 * @param proceed calls the handler; call it once, on this thread
	 * @return the result of {@code proceed}
	 * @throws Exception if the handler throws
	 */
	default <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		return proceed.call();
	}

}
