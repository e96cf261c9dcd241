package dev.workhorse.workflow;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A question that a handler has asked with {@code JobContext.ask}. Do not implement this
 * interface: later versions may add methods.
 */
public interface Question {

	/**
	 * Return the id to pass to {@link Workflows#answer}. Send it along with the form that
	 * shows the question, so that a stale form cannot answer the job's next question.
	 * @return the id, which no other question has
	 */
	UUID id();

	/**
	 * Return the name of the step that asks.
	 * @return the name
	 */
	String name();

	/**
	 * Return what the handler asks.
	 * @return the JSON text
	 */
	String content();

	/**
	 * Read what the handler asks as a class.
	 * @param <T> the type of the content
	 * @param type the class of the content
	 * @return the content, {@code null} if the handler passed none
	 * @throws dev.workhorse.payload.PayloadException if it does not fit the class
	 */
	<T> @Nullable T content(Class<T> type);

	/**
	 * Return the JSON Schema of the answer, as {@link SignalWait#answerSchema()} does.
	 * @return up to 8 KiB of JSON Schema, or {@code null} if none is stored
	 */
	@Nullable String answerSchema();

	/**
	 * Return when the question times out.
	 * @return the time from which answers are refused
	 */
	Instant until();

}
