package dev.workhorse.operations;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * The pause of a queue: what holds it, and how it ends. Only Workhorse implements this
 * interface.
 * <p>
 * A breaker counts exceptions and timeouts, and a success or a wait after a new step
 * resets the count. A postponement does not count, but fails a probe. A permanent
 * failure, an unreadable payload, a cancellation, any other wait and the success of a
 * failure handler decide nothing, so the next job probes at once. A batch counts once,
 * and as a success if any item succeeds. An empty queue stays paused until a job arrives.
 * <p>
 * With a strict breaker, a success counts only if a job of the same type has failed after
 * as many waits. Other jobs run only as probes, so a type that always fails slows the
 * queue until you fix it, or cancel its jobs and resume the queue.
 * <p>
 * An operator's pause replaces any earlier one, and an open breaker probes only after it.
 * Of a handler's pause and an earlier one, the later end wins. A job whose deadline
 * passes during a pause fails once the queue resumes.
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
