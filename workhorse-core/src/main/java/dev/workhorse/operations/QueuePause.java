package dev.workhorse.operations;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * The pause of a queue: what holds it, and how it ends. Only Workhorse implements this
 * interface.
 */
public interface QueuePause {

	/**
	 * Return the paused queue.
	 * @return its name
	 */
	String queue();

	/**
	 * Return what holds the queue: an {@code operator}, a {@code handler} or its
	 * {@code breaker}.
	 * @return the source; later releases may add others
	 */
	String source();

	/**
	 * Return when the queue was paused.
	 * @return the time
	 */
	Instant pausedAt();

	/**
	 * Return who paused the queue.
	 * @return the operator, the job type of the handler, or {@code breaker}
	 */
	String by();

	/**
	 * Return why the queue was paused. It never holds the message of an exception.
	 * @return the reason
	 */
	String reason();

	/**
	 * Return when the pause of an operator or a handler ends.
	 * @return the time, or {@code null} if the queue waits for an operator or a probe
	 */
	@Nullable Instant until();

	/**
	 * Return when the next job may probe the queue. The time has passed while a probe is
	 * slow, or no job is ready.
	 * @return the time, or {@code null} if no probe is planned
	 */
	@Nullable Instant nextProbeAt();

	/**
	 * Return the last error in the queue: that of the job that asked for the pause or of
	 * a probe, or else that of a job that is retrying or failed around the start of the
	 * pause. Only {@link Jobs#pauses()} reads it; the pause of an {@link Issue} has none.
	 * @return the error, or {@code null} if no such job is stored
	 */
	default @Nullable QueueError lastError() {
		return null;
	}

}
