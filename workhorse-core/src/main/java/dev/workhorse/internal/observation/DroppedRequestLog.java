package dev.workhorse.internal.observation;

import java.util.UUID;

import dev.workhorse.PrintableText;
import org.slf4j.Logger;

/**
 * Tells in the log that a caller who was given an id alone does not know that its request
 * will not run: as a warning where the payload is a new one, once for each job type and
 * hour.
 */
public final class DroppedRequestLog {

	private final Logger logger;

	private final Repeats repeats = new Repeats();

	private final Repeats erasedRepeats = new Repeats();

	public DroppedRequestLog(Logger logger) {
		this.logger = logger;
	}

	/**
	 * Log a request that was not taken.
	 * @param type the job type
	 * @param payloadDiffers whether its payload is another than the stored one
	 * @param message what happened, and what to do about it
	 */
	public void log(String type, boolean payloadDiffers, String message) {
		write(type, payloadDiffers && this.repeats.count(type) == 0, message);
	}

	/**
	 * Log a request that an erased job has dropped. It may have been a new one, since
	 * nothing is left to compare it with.
	 */
	public void logErased(String type, UUID jobId) {
		write(type, this.erasedRepeats.count(type) == 0, "Dropped a request, because the erased job " + jobId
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
