package dev.workhorse.model;

import java.time.Duration;
import java.util.List;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;

/**
 * A request to the queue or the conductor.
 *
 * @param number names the job that the request may create
 * @param content the payload: the request's number, or that of the request it repeats
 * @param resolved whether the concurrency key comes from the resolver, not from an option
 */
record Request(int number, Mode mode, Key key, Program program, Options options, int content, boolean resolved) {

	/** The length of every ttl, window and slot. */
	static final int WINDOW_MINUTES = 2;

	static final int MAX_DELAY_MINUTES = 3;

	private static final Duration WINDOW = Duration.ofMinutes(WINDOW_MINUTES);

	Request(int number, Mode mode, Key key, Program program, Options options, int content) {
		this(number, mode, key, program, options, content, false);
	}

	/** Whether a job with this request's key is of another customer or type. */
	boolean isForOtherWorkThan(Job job) {
		return isOfAnotherCustomerThan(job) || (this.mode != Mode.DEBOUNCE && this.program != job.program);
	}

	/** An erased job keeps a hash of its concurrency key to tell that. */
	boolean isOfAnotherCustomerThan(Job job) {
		String group = job.options.group();
		return this.resolved && group != null && this.options.group() != null && !group.equals(this.options.group());
	}

	private Options given() {
		return (this.resolved) ? this.options.inGroup(null) : this.options;
	}

	/** Requests with equal identities compete for one key. */
	List<Object> identity() {
		if (!this.mode.usesConductor()) {
			return List.of(this.key);
		}
		return List.of(this.key, (this.mode.dedupes()) ? Mode.DEDUPE : this.mode, this.program, this.options.queue());
	}

	/** The same request again, with newer content if the mode replaces content. */
	Request again(int number) {
		return new Request(number, this.mode, this.key, this.program, this.options,
				(this.mode.replaces()) ? number : this.content, this.resolved);
	}

	Request inQueue(String queue) {
		return new Request(this.number, this.mode, this.key, this.program, this.options.inQueue(queue), this.content,
				this.resolved);
	}

	EnqueueRequest forQueue() {
		String key = this.key.toString();
		return new EnqueueRequest(this.program.type, this.content, switch (this.mode) {
			case IDEMPOTENT -> given().applyWithDelayTo(EnqueueOptions.idempotency(Idempotency.key(key).ttl(WINDOW)));
			case WHILE_UNFINISHED -> given().applyWithDelayTo(EnqueueOptions.whileUnfinished(key));
			case THROTTLE -> given().applyWithDelayTo(EnqueueOptions.throttle(Throttle.key(key, WINDOW)));
			case DEBOUNCE -> given().applyTo(EnqueueOptions.debounce(debounce(key).withoutFollowUp()));
			case FOLLOW_UP -> given().applyTo(EnqueueOptions.debounce(debounce(key)));
			default -> given().applyWithDelayTo(EnqueueOptions.defaults());
		});
	}

	private Debounce debounce(String key) {
		return switch (this.key) {
			case K1 -> Debounce.reset(key, WINDOW).maxDelay(Duration.ofMinutes(MAX_DELAY_MINUTES));
			case K2 -> Debounce.preserve(key, WINDOW);
		};
	}

	InvokeRequest forConductor() {
		String key = this.key.toString();
		return new InvokeRequest(this.program.type, this.content, switch (this.mode) {
			case DEDUPE -> given().applyWithDelayTo(InvokeOptions.dedupeKey(key));
			case LATEST -> given().applyWithDelayTo(InvokeOptions.latest(key));
			case THROTTLE_SLOT -> given().applyWithDelayTo(InvokeOptions.throttle(WINDOW, key));
			case DEBOUNCE_SLOT -> given().applyTo(InvokeOptions.debounce(WINDOW, key));
			default -> given().applyWithDelayTo(InvokeOptions.defaults());
		});
	}

	@Override
	public String toString() {
		return "j%d: %s%s %s(%d) in %s%s".formatted(this.number, this.mode, (this.mode.hasKey()) ? " " + this.key : "",
				this.program.type, this.content, this.options, (this.resolved) ? " by resolver" : "");
	}

	/** A debounce resets the window of the first key and preserves that of the second. */
	enum Key {

		K1, K2

	}

}
