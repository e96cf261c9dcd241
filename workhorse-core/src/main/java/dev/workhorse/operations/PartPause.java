package dev.workhorse.operations;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * The pause of a job type or a concurrency key. Applications do not implement this
 * interface.
 *
 * @see PartPauses
 */
public interface PartPause {

	/**
	 * Return the jobs that are paused.
	 * @return the part
	 */
	QueuePart part();

	/**
	 * Return the source of the pause: an {@code operator}, which includes calls of
	 * {@link PartPauses}, or a {@code handler}.
	 * @return the source; later releases may add others
	 */
	String source();

	/**
	 * Return since when the part has been paused without a break.
	 * @return the time
	 */
	Instant pausedAt();

	/**
	 * Return who set the current end of the pause.
	 * @return the name of the operator, or the job type of the handler
	 */
	String by();

	/**
	 * Return why the part was paused. The text never contains the message of an
	 * exception.
	 * @return the reason
	 */
	String reason();

	/**
	 * Return when the pause ends.
	 * @return the time, or {@code null} if it lasts until it is resumed
	 */
	@Nullable Instant until();

	/**
	 * Return how many due jobs the pause covers. Jobs that are scheduled for later are
	 * not counted.
	 * @return the number of jobs
	 */
	long waitingJobs();

	/**
	 * Return whether counting stopped early, so that {@link #waitingJobs()} is a lower
	 * bound.
	 * @return whether the queue has more than 100,000 due jobs
	 */
	boolean isCapped();

}
