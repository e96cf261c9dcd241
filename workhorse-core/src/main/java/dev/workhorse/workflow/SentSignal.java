package dev.workhorse.workflow;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A signal that was sent to a job. Do not implement this interface: later versions may
 * add methods.
 */
public interface SentSignal {

	/**
	 * Return the name of the signal.
	 * @return the name
	 */
	String signal();

	/**
	 * Return when it was sent.
	 * @return the time
	 */
	Instant at();

	/**
	 * Return who sent it.
	 * @return the sender, or {@code null} if it was sent without an audit
	 */
	@Nullable String by();

	/**
	 * Return why it was sent.
	 * @return the reason, or {@code null} if it was sent without an audit
	 */
	@Nullable String reason();

	/**
	 * Return its payload.
	 * @return the JSON text
	 */
	String payload();

	/**
	 * Return the step that has read it.
	 * @return the name of the step, or {@code null} if none has
	 */
	@Nullable String step();

	/**
	 * Return whether the handler discarded it as unreadable.
	 * @return {@code true} if no step will read it
	 */
	boolean isDiscarded();

	/**
	 * Return the message with which a constructor, deserializer or constraint rejected
	 * it. Unlike the reason in the job's timeline, it may quote the payload.
	 * @return the message, or {@code null} if the timeline says it all
	 */
	@Nullable String discardMessage();

}
