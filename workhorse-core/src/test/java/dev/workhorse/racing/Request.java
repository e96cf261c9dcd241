package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import org.jspecify.annotations.Nullable;

/**
 * A request for a job. Its feature fills in the options, and its call the answer.
 */
final class Request {

	private static final Set<String> CREATING = Set.of("ACCEPTED", "CREATED", "SUPERSEDED");

	private static final Set<String> REPLACING = Set.of("REPLACED", "UPDATED", "RETAINED");

	final Work work;

	String type;

	String queue;

	final String tag;

	@Nullable String concurrencyKey;

	@Nullable UsedKey key;

	/** The delay or the debounce window. */
	Duration delay = Duration.ZERO;

	@Nullable Instant runAt;

	List<UUID> after = List.of();

	List<UUID> afterEnd = List.of();

	/** The members, if this is the callback of a group. */
	List<Request> members = List.of();

	Call call;

	/** The position among the requests of its call. */
	int index;

	@Nullable UUID job;

	String outcome = "";

	Request(Work work, String type, String queue, String tag) {
		this.work = work;
		this.type = type;
		this.queue = queue;
		this.tag = tag;
	}

	boolean created() {
		return CREATING.contains(this.outcome);
	}

	/** Whether the job got this request's work. */
	boolean stored() {
		return created() || REPLACING.contains(this.outcome);
	}

	boolean isLinked() {
		return !this.after.isEmpty() || !this.afterEnd.isEmpty() || !this.members.isEmpty();
	}

	/** The due time, if the request was decided at the given time. */
	long dueAt(long decidedAt) {
		return (this.runAt != null) ? Math.max(decidedAt, Time.of(this.runAt))
				: (decidedAt == Time.NEVER) ? decidedAt : decidedAt + TimeUnit.MICROSECONDS.convert(this.delay);
	}

	EnqueueRequest toEnqueue() {
		return toEnqueue(EnqueueOptions.withoutKey());
	}

	EnqueueRequest toEnqueue(EnqueueOptions.Schedulable keyed) {
		EnqueueOptions.Schedulable options = timed(keyed);
		options = (this.after.isEmpty()) ? options : options.after(this.after);
		options = (this.afterEnd.isEmpty()) ? options : options.afterEnd(this.afterEnd);
		return new EnqueueRequest(this.type, this.work, options);
	}

	<O extends JobOptions.Timed<O>> O timed(O keyed) {
		O options = placed(keyed);
		if (this.runAt != null) {
			return options.runAt(this.runAt);
		}
		return (this.delay.isZero()) ? options : options.delay(this.delay);
	}

	<O extends JobOptions<O>> O placed(O keyed) {
		O options = keyed.queue(this.queue).tags(this.tag);
		return (this.concurrencyKey != null) ? options.concurrencyKey(this.concurrencyKey) : options;
	}

	@Override
	public String toString() {
		return "%s #%d: %s %s in %s/%s, tag %s, key %s, due %s, after %s, afterEnd %s, %d members".formatted(
				this.outcome, this.index, this.type, this.work, this.queue, this.concurrencyKey, this.tag, this.key,
				(this.runAt != null) ? Time.format(Time.of(this.runAt)) : this.delay, this.after, this.afterEnd,
				this.members.size());
	}

	record UsedKey(Mode mode, String name) {

		@Override
		public String toString() {
			return this.mode + " " + this.name;
		}

	}

	enum Mode {

		IDEMPOTENCY, WHILE_UNFINISHED, THROTTLE, DEBOUNCE, FOLLOW_UP, DEDUPE, LATEST, SLOT_THROTTLE, SLOT_DEBOUNCE

	}

}
