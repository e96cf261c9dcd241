package dev.workhorse.conductor;

import org.jspecify.annotations.Nullable;

/**
 * One request for a job in a call of {@link Conductor#invokeAll}.
 *
 * @param task the task, which is the job type of its handler, 1 to 256 UTF-8 bytes
 * @param payload the payload for the handler, written as JSON
 * @param options the dedupe key, if any, and the options of the job
 */
public record InvokeRequest(String task, @Nullable Object payload, InvokeOptions options) {

	/**
	 * Create a request with the default options.
	 * @param task the task
	 * @param payload the payload for the handler
	 */
	public InvokeRequest(String task, @Nullable Object payload) {
		this(task, payload, InvokeOptions.defaults());
	}

}
