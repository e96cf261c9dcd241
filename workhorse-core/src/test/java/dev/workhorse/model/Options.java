package dev.workhorse.model;

import java.time.Duration;

import dev.workhorse.JobOptions;
import org.jspecify.annotations.Nullable;

/**
 * The options of a request. Zero means that the caller omits the option.
 *
 * @param group the concurrency key
 * @param delay in minutes
 * @param deadline the minute of the sequence in which the deadline passes
 */
record Options(String queue, @Nullable String group, int priority, int delay, int maxAttempts, int deadline) {

	static Options in(String queue) {
		return new Options(queue, null, 0, 0, 0, 0);
	}

	Options untimed() {
		return new Options(this.queue, this.group, this.priority, 0, this.maxAttempts, 0);
	}

	Options withMaxAttempts(int maxAttempts) {
		return new Options(this.queue, this.group, this.priority, this.delay, maxAttempts, this.deadline);
	}

	Options inQueue(String queue) {
		return new Options(queue, this.group, this.priority, this.delay, this.maxAttempts, this.deadline);
	}

	Options withPriority(int priority) {
		return new Options(this.queue, this.group, priority, this.delay, this.maxAttempts, this.deadline);
	}

	Options inGroup(@Nullable String group) {
		return new Options(this.queue, group, this.priority, this.delay, this.maxAttempts, this.deadline);
	}

	/** Late in its minute, because a node subtracts the real time since the claim. */
	long deadlineTime() {
		return (this.deadline > 0) ? Time.START + Time.minutes(this.deadline) - 1_000_000 : Time.NEVER;
	}

	boolean sharesGroupWith(Options other) {
		return this.queue.equals(other.queue) && this.group != null && this.group.equals(other.group);
	}

	<O extends JobOptions<O>> O applyTo(O defaults) {
		O options = defaults.queue(this.queue).priority(this.priority);
		options = (this.group != null) ? options.concurrencyKey(this.group) : options;
		options = (this.maxAttempts > 0) ? options.maxAttempts(this.maxAttempts) : options;
		return (this.deadline > 0) ? options.deadline(Time.instant(deadlineTime())) : options;
	}

	<O extends JobOptions.Timed<O>> O applyWithDelayTo(O defaults) {
		return applyTo((this.delay > 0) ? defaults.delay(Duration.ofMinutes(this.delay)) : defaults);
	}

	@Override
	public String toString() {
		return this.queue + ((this.group != null) ? "/" + this.group : "") + given("priority", this.priority)
				+ given("delay", this.delay) + given("maxAttempts", this.maxAttempts)
				+ given("deadline", this.deadline);
	}

	private static String given(String name, int value) {
		return (value > 0) ? " " + name + "=" + value : "";
	}

}
