package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.time.Instant;

import dev.workhorse.operations.QueuePause;
import org.jspecify.annotations.Nullable;

/**
 * A {@link QueuePause} as the endpoint shows it.
 *
 * @param queue the queue
 * @param source what holds it
 * @param pausedAt when it was paused
 * @param by who paused it
 * @param reason why
 * @param until when the pause ends, if it does
 * @param nextProbeAt when the breaker probes next, if it does
 */
public record PauseDescriptor(String queue, String source, Instant pausedAt, String by, String reason,
		@Nullable Instant until, @Nullable Instant nextProbeAt) {

	public static PauseDescriptor of(QueuePause pause) {
		return new PauseDescriptor(pause.queue(), pause.source(), pause.pausedAt(), pause.by(), pause.reason(),
				pause.until(), pause.nextProbeAt());
	}

}
