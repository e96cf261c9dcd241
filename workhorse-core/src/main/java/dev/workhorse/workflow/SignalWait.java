package dev.workhorse.workflow;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A job that is waiting for a signal. Do not implement this interface: later versions may
 * add methods.
 */
public interface SignalWait {

	/**
	 * Return the job that waits.
	 * @return its id
	 */
	UUID jobId();

	/**
	 * Return the queue of the job.
	 * @return the queue
	 */
	String queue();

	/**
	 * Return the type of the job.
	 * @return the job type
	 */
	String type();

	/**
	 * Return the step that waits.
	 * @return its name
	 */
	String step();

	/**
	 * Return the awaited signal.
	 * @return its name
	 */
	String signal();

	/**
	 * Return when the wait began.
	 * @return the time
	 */
	Instant since();

	/**
	 * Return when the wait times out.
	 * @return the time, or {@code null} if it never does
	 */
	@Nullable Instant until();

}
