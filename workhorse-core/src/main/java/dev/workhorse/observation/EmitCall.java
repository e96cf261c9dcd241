package dev.workhorse.observation;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

import dev.workhorse.observation.WorkhorseListener.EmitDecided;
import org.jspecify.annotations.Nullable;

/**
 * Describes one call that emits an event, for a {@link WorkhorseInterceptor}. Use an
 * instance only on the calling thread.
 */
public final class EmitCall {

	private final String event;

	private final Map<String, String> traceContext = new LinkedHashMap<>();

	private @Nullable EmitDecided decision;

	/**
	 * Create a call.
	 * @param event the event's name
	 */
	public EmitCall(String event) {
		this.event = event;
	}

	/**
	 * The event's name.
	 * @return the name
	 */
	public String event() {
		return this.event;
	}

	/**
	 * Add fields to store with the event and its jobs, in addition to the fields of other
	 * interceptors. {@link WorkhorseInterceptor#aroundAttempt} receives them for each
	 * attempt. Call this before proceeding.
	 * @param traceContext the fields, such as {@code traceparent}
	 */
	public void traceContext(Map<String, String> traceContext) {
		this.traceContext.putAll(traceContext);
	}

	/**
	 * The tracing fields, such as {@code traceparent}, that are stored with the event and
	 * its jobs.
	 * @return the fields, in the order in which they were added
	 */
	public Map<String, String> traceContext() {
		return Collections.unmodifiableMap(this.traceContext);
	}

	/**
	 * Record the outcome.
	 * @param decision the decision
	 */
	public void decision(EmitDecided decision) {
		this.decision = decision;
	}

	/**
	 * The outcome of the call, which is not committed yet if the caller has a
	 * transaction.
	 * @return the decision; {@code null} before the call has proceeded, or if it failed
	 */
	public @Nullable EmitDecided decision() {
		return this.decision;
	}

}
