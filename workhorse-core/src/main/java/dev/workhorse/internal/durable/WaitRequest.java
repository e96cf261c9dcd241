package dev.workhorse.internal.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * The wait that an attempt is suspended for.
 *
 * @param kind what kind of step waits
 * @param steps the steps that wait: several for children, otherwise one
 * @param time when the wait times out
 * @param event the event it waits for, {@code null} for another kind of step
 */
public record WaitRequest(StepKind kind, List<WaitStep> steps, WaitTime time, @Nullable AwaitedEvent event) {

	static WaitRequest of(StepKind kind, String name, int seq, WaitTime time, @Nullable AwaitedEvent event) {
		return new WaitRequest(kind, List.of(new WaitStep(name, seq, null)), time, event);
	}

	/**
	 * Convert the wait to the JSON that {@code suspend-attempts.sql} reads.
	 * @param deadline the time after which the job does not continue, {@code null} for
	 * none
	 * @param afterRollback whether a step before the wait was rolled back, and not taken
	 * again
	 * @return the wait as JSON
	 */
	public String json(@Nullable Instant deadline, boolean afterRollback) {
		Duration delay = this.time.delay();
		Duration recheck = this.time.recheck();
		ObjectNode json = JsonNodeFactory.instance.objectNode()
			.put("kind", this.kind.label())
			.put("until", Objects.toString(this.time.until(), null))
			.put("delayMs", (delay != null) ? delay.toMillis() : null)
			.put("recheckMs", (recheck != null) ? recheck.toMillis() : null)
			.put("deadline", Objects.toString(deadline, null))
			.put("afterRollback", afterRollback);
		ArrayNode list = json.putArray("steps");
		this.steps.forEach((step) -> list.addObject()
			.put("name", step.name())
			.put("seq", step.seq())
			.put("child", Objects.toString(step.child(), null)));
		if (this.event != null) {
			json.put("event", this.event.name())
				.put("answerSchema", this.event.answerSchema())
				.putRawValue("filter", new RawValue(this.event.filter()));
			AskedQuestion question = this.event.question();
			if (question != null) {
				json.put("questionId", question.id().toString()).putRawValue("question", new RawValue(question.json()));
			}
		}
		return json.toString();
	}

	/**
	 * The name of the first step, for messages.
	 * @return the name
	 */
	public String name() {
		return this.steps.get(0).name();
	}

	/**
	 * The children that the steps wait for.
	 * @return their ids, none for another kind of step
	 */
	public Set<UUID> children() {
		return this.steps.stream().map(WaitStep::child).filter(Objects::nonNull).collect(Collectors.toSet());
	}

	/**
	 * One of the steps that wait.
	 *
	 * @param name the name of the step
	 * @param seq its position in the list of steps
	 * @param child the child it waits for, {@code null} for none
	 */
	public record WaitStep(String name, int seq, @Nullable UUID child) {

	}

	/**
	 * The event that a step waits for.
	 *
	 * @param name its name
	 * @param filter the values its payload must have, as a JSON object by JSON pointer
	 * @param answerSchema the JSON Schema of a signal, {@code null} for any other event
	 * @param question the question that it answers, {@code null} for none
	 */
	public record AwaitedEvent(String name, String filter, @Nullable String answerSchema,
			@Nullable AskedQuestion question) {

		static boolean isSignal(String event) {
			return event.startsWith("workhorse.signal/");
		}

	}

	/**
	 * The question of a step.
	 *
	 * @param id identifies this asking
	 * @param json the content
	 */
	public record AskedQuestion(UUID id, String json) {

	}

	/**
	 * When a wait times out: after a delay, at a given time, or never.
	 *
	 * @param delay how long from now
	 * @param until the time
	 * @param recheck when to run the job again although the wait goes on, {@code null}
	 * for never
	 */
	public record WaitTime(@Nullable Duration delay, @Nullable Instant until, @Nullable Duration recheck) {

		public WaitTime(@Nullable Duration delay, @Nullable Instant until) {
			this(delay, until, null);
		}

		/**
		 * Check how long a handler asks to wait, and round it up. A handler that computes
		 * it from a due time passes a negative one when it resumes, which counts as zero.
		 */
		static Duration checkDelay(String field, @Nullable Duration delay) {
			if (delay == null || delay.compareTo(Bounds.MAX_WINDOW) > 0) {
				throw new InvalidRequestException(field, "at most 365 days", String.valueOf(delay));
			}
			return (delay.compareTo(Duration.ZERO) > 0) ? Bounds.window(field, delay) : Duration.ZERO;
		}

	}

}
