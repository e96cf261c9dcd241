package dev.workhorse;

import dev.workhorse.internal.api.PayloadType;
import org.jspecify.annotations.Nullable;

/**
 * One request of a batch.
 *
 * @param type the job type, 1 to 256 UTF-8 bytes
 * @param payload the payload for the handler, written as JSON
 * @param options how to accept and run it
 */
public record EnqueueRequest(String type, @Nullable Object payload, EnqueueOptions options) {

	/**
	 * Create a request for the job that the payload's class names with {@link JobType}.
	 * @param payload the payload for the handler
	 * @param options how to accept and run it
	 * @return the request
	 */
	public static EnqueueRequest of(Object payload, EnqueueOptions options) {
		return new EnqueueRequest(PayloadType.of(payload.getClass()).requireJobType(), payload, options);
	}

	/**
	 * Create a request with the default options.
	 * @param type the job type
	 * @param payload the payload for the handler
	 */
	public EnqueueRequest(String type, @Nullable Object payload) {
		this(type, payload, EnqueueOptions.defaults());
	}

}
