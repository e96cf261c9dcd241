package dev.workhorse.internal.observation;

import java.util.UUID;

import dev.workhorse.internal.api.PrintableText;
import org.slf4j.Logger;

/**
 * Logs enqueue requests that created no job because their key was already taken. The
 * caller cannot notice that, because the call returns only a job id. If the dropped
 * payload differs from the stored one, the message is a warning, at most once an hour per
 * job type.
 */
public final class DroppedRequestLog {

	private final Logger logger;

	private final Repeats differentPayloadWarnings = new Repeats();

	private final Repeats erasedJobWarnings = new Repeats();

	public DroppedRequestLog(Logger logger) {
		this.logger = logger;
	}

	/**
	 * Log a dropped request.
	 * @param type the job type
	 * @param payloadDiffers whether the request's payload differs from the stored one
	 * @param message what happened, and what to do about it
	 */
	public void log(String type, boolean payloadDiffers, String message) {
		write(type, payloadDiffers && this.differentPayloadWarnings.count(type) == 0, message);
	}

	/**
	 * Log a request that was dropped because its key belongs to a job whose data was
	 * erased. The request may have been new work, since that job has no payload left to
	 * compare with.
	 */
	public void logErased(String type, UUID jobId) {
		write(type, this.erasedJobWarnings.count(type) == 0, "Dropped a request, because the erased job " + jobId
				+ " holds its key. If new work must run under that key, free it with Jobs.releaseKeyOf or on the job's page");
	}

	private void write(String type, boolean warn, String message) {
		if (warn) {
			this.logger.warn("{} (job type '{}'; logged once an hour)", message, PrintableText.of(type));
		}
		else {
			this.logger.debug("{} (job type '{}')", message, PrintableText.of(type));
		}
	}

}
