package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.time.Instant;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.operations.QueueError;
import dev.workhorse.operations.QueuePause;
import org.jspecify.annotations.Nullable;

/**
 * A {@link QueuePause} as the endpoint shows it.
 *
 * @param queue the queue
 * @param source what paused it: an operator, a handler or the circuit breaker
 * @param pausedAt when it was paused
 * @param by who paused it
 * @param reason why it was paused
 * @param until when the pause ends, if it does
 * @param nextProbeAt when the circuit breaker may next run one trial job to see whether
 * the queue works again, if it plans to
 * @param lastError the last error in the queue; {@code null} if there is none, or it was
 * not looked up
 */
public record PauseDescriptor(String queue, String source, Instant pausedAt, String by, String reason,
		@Nullable Instant until, @Nullable Instant nextProbeAt, @Nullable LastError lastError) {

	public static PauseDescriptor of(QueuePause pause, ValueMasker masker) {
		QueueError error = pause.lastError();
		return new PauseDescriptor(pause.queue(), pause.source(), pause.pausedAt(), pause.by(), pause.reason(),
				pause.until(), pause.nextProbeAt(), (error != null) ? LastError.of(error, masker) : null);
	}

	/**
	 * A {@link QueueError}, whose message is masked like that of any other error.
	 *
	 * @param jobId the job
	 * @param type its type
	 * @param deadLetter whether it has failed permanently
	 * @param at when the attempt ended
	 * @param errorType the class of the exception
	 * @param cause the class of the root cause
	 * @param errorMessage the message
	 */
	public record LastError(UUID jobId, String type, boolean deadLetter, Instant at, String errorType,
			@Nullable String cause, @Nullable Object errorMessage) {

		static LastError of(QueueError error, ValueMasker masker) {
			return new LastError(error.jobId(), error.type(), error.isDeadLetter(), error.at(), error.errorType(),
					error.cause(), masker.maskText("error.message", error.errorMessage()));
		}

	}

}
