package dev.workhorse.observation;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

import dev.workhorse.observation.WorkhorseListener.EmitDecided;
import org.jspecify.annotations.Nullable;

/**
 * One call that emits an event, as an interceptor sees it. Belongs to the calling thread.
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
	 * Store fields with the event and its jobs, besides those of other interceptors. Each
	 * attempt gets them back. Call this before proceeding.
	 * @param traceContext the fields, such as {@code traceparent}
	 */
	public void traceContext(Map<String, String> traceContext) {
		this.traceContext.putAll(traceContext);
	}

	/**
	 * The fields that are stored with the event and its jobs.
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
	 * The decision, which is not committed yet if the caller has a transaction.
	 * @return the decision; {@code null} before the call has proceeded, or if it failed
	 */
	public @Nullable EmitDecided decision() {
		return this.decision;
	}

}
