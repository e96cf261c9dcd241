package dev.workhorse.workflow;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A job that is waiting for a signal.
 *
 * @param jobId the job
 * @param queue its queue
 * @param type its type
 * @param step the name of the step that waits
 * @param signal the name of the signal
 * @param since when the wait began
 * @param until when it times out
 */
public record SignalWait(UUID jobId, String queue, String type, String step, String signal, Instant since,
		@Nullable Instant until) {
}
