package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A signal that was sent to a job. Do not implement this interface: later versions may
 * add methods.
 */
public interface SentSignal {

	/**
	 * Return the name of the signal.
	 * @return the name; for an answer, that of the step that asked
	 */
	String signal();

	/**
	 * Return the question that the signal answers.
	 * @return its id, or {@code null} if the signal is no answer
	 */
	@Nullable UUID questionId();

	/**
	 * Return when the signal was sent.
	 * @return the time
	 */
	Instant at();

	/**
	 * Return who sent the signal.
	 * @return the sender, or {@code null} if the sender did not set
	 * {@code SignalOptions.audit}
	 */
	@Nullable String by();

	/**
	 * Return why the signal was sent.
	 * @return the reason, or {@code null} if the sender did not set
	 * {@code SignalOptions.audit}
	 */
	@Nullable String reason();

	/**
	 * Return the payload of the signal.
	 * @return the JSON text
	 */
	String payload();

	/**
	 * Return the step that has read the signal.
	 * @return the name of the step, or {@code null} if none has
	 */
	@Nullable String step();

	/**
	 * Return whether the handler discarded the signal as unreadable.
	 * @return {@code true} if no step will read it
	 */
	boolean isDiscarded();

	/**
	 * Return why the signal's payload was discarded as unreadable: the error message of
	 * the constructor, deserializer or validation constraint that rejected it. The job's
	 * timeline (its history) also gives a reason, but only this message may quote the
	 * payload.
	 * @return the message, or {@code null} if the signal was not discarded, or the reason
	 * in the timeline is all that is known
	 */
	@Nullable String discardMessage();

}
