package dev.workhorse.workflow;

import java.time.Instant;
import java.util.List;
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

	/**
	 * Return the tags of the job.
	 * @return the tags
	 */
	default List<String> tags() {
		return List.of();
	}

	/**
	 * Return enough of the job's payload to tell it from others: a short payload as it
	 * is, and up to 20 short members of a longer object.
	 * @return the JSON text, or {@code null} if the payload is long and has no such
	 * members
	 */
	default @Nullable String payloadExcerpt() {
		return null;
	}

	/**
	 * Return the awaited type, as the handler described it when it last ran. Parts that
	 * it could not describe allow any JSON.
	 * @return up to 8 KiB of JSON Schema, or {@code null} if release 0.3.0 stored the
	 * wait
	 */
	default @Nullable String answerSchema() {
		return null;
	}

}
