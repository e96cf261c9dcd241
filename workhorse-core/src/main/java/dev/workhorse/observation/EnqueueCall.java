package dev.workhorse.observation;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.observation.WorkhorseListener.EnqueueDecided;

/**
 * Describes one call that enqueues or invokes jobs, for a {@link WorkhorseInterceptor}.
 * Use an instance only on the calling thread.
 */
public final class EnqueueCall {

	private final String queue;

	private final String type;

	private final int requests;

	private final Map<String, String> traceContext = new LinkedHashMap<>();

	private List<EnqueueDecided> decisions = List.of();

	/**
	 * Create a call.
	 * @param queue the queue of its first request
	 * @param type the job type of its first request
	 * @param requests the number of requests
	 */
	public EnqueueCall(String queue, String type, int requests) {
		this.queue = queue;
		this.type = type;
		this.requests = requests;
	}

	/**
	 * The queue of the call's first request.
	 * @return the queue
	 */
	public String queue() {
		return this.queue;
	}

	/**
	 * The job type of the call's first request.
	 * @return the type
	 */
	public String type() {
		return this.type;
	}

	/**
	 * The number of requests in the call.
	 * @return the number of requests
	 */
	public int requests() {
		return this.requests;
	}

	/**
	 * Add fields to store with the jobs, in addition to the fields of other interceptors.
	 * {@link WorkhorseInterceptor#aroundAttempt} receives them for each attempt. Call
	 * this before proceeding.
	 * @param traceContext the fields, such as {@code traceparent}
	 */
	public void traceContext(Map<String, String> traceContext) {
		this.traceContext.putAll(traceContext);
	}

	/**
	 * The tracing fields, such as {@code traceparent}, that are stored with the jobs.
	 * @return the fields, in the order in which they were added
	 */
	public Map<String, String> traceContext() {
		return Collections.unmodifiableMap(this.traceContext);
	}

	/**
	 * Record the outcome.
	 * @param decisions one for each request, in their order
	 */
	public void decisions(List<EnqueueDecided> decisions) {
		this.decisions = List.copyOf(decisions);
	}

	/**
	 * The outcomes of the call's requests, which are not committed yet if the caller has
	 * a transaction.
	 * @return one for each request, in their order; none before the call has proceeded,
	 * or if it failed
	 */
	public List<EnqueueDecided> decisions() {
		return this.decisions;
	}

}
