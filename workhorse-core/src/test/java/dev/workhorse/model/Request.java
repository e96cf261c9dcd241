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
 */
record Request(int number, Mode mode, Key key, Program program, Options options, int content) {

	/** The length of every ttl, window and slot. */
	static final int WINDOW_MINUTES = 2;

	static final int MAX_DELAY_MINUTES = 3;

	private static final Duration WINDOW = Duration.ofMinutes(WINDOW_MINUTES);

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
				(this.mode.replaces()) ? number : this.content);
	}

	Request inQueue(String queue) {
		return new Request(this.number, this.mode, this.key, this.program, this.options.inQueue(queue), this.content);
	}

	EnqueueRequest forQueue() {
		String key = this.key.toString();
		return new EnqueueRequest(this.program.type, this.content, switch (this.mode) {
			case IDEMPOTENT ->
				this.options.applyWithDelayTo(EnqueueOptions.idempotency(Idempotency.key(key).ttl(WINDOW)));
			case WHILE_UNFINISHED -> this.options.applyWithDelayTo(EnqueueOptions.whileUnfinished(key));
			case THROTTLE -> this.options.applyWithDelayTo(EnqueueOptions.throttle(Throttle.key(key, WINDOW)));
			case DEBOUNCE -> this.options.applyTo(EnqueueOptions.debounce(debounce(key)));
			case FOLLOW_UP -> this.options.applyTo(EnqueueOptions.debounce(debounce(key).followUp()));
			default -> this.options.applyWithDelayTo(EnqueueOptions.defaults());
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
			case DEDUPE -> this.options.applyWithDelayTo(InvokeOptions.dedupeKey(key));
			case LATEST -> this.options.applyWithDelayTo(InvokeOptions.latest(key));
			case THROTTLE_SLOT -> this.options.applyWithDelayTo(InvokeOptions.throttle(WINDOW, key));
			case DEBOUNCE_SLOT -> this.options.applyTo(InvokeOptions.debounce(WINDOW, key));
			default -> this.options.applyWithDelayTo(InvokeOptions.defaults());
		});
	}

	@Override
	public String toString() {
		return "j%d: %s%s %s(%d) in %s".formatted(this.number, this.mode, (this.mode.hasKey()) ? " " + this.key : "",
				this.program.type, this.content, this.options);
	}

	/** A debounce resets the window of the first key and preserves that of the second. */
	enum Key {

		K1, K2

	}

}
