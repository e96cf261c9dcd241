package dev.workhorse.benchmarks;

import java.time.Duration;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.runtime.Workhorse;

/**
 * The calls that take a key.
 */
enum KeyedCall {

	IDEMPOTENCY("idempotency key"), LATEST("`latest`"), DEBOUNCE("debounce"), THROTTLE("throttle"),
	WHILE_UNFINISHED("`whileUnfinished`"), DEBOUNCE_SLOT("`Conductor`'s debounce"),
	THROTTLE_SLOT("`Conductor`'s throttle");

	static final Duration WINDOW = Duration.ofHours(1);

	private final String title;

	KeyedCall(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

	void send(Workhorse node, long number) {
		String key = "key-" + number;
		Payload payload = Payload.small(number);
		switch (this) {
			case IDEMPOTENCY -> enqueue(node, payload, EnqueueOptions.idempotencyKey(key));
			case LATEST -> invoke(node, payload, InvokeOptions.latest(key));
			case DEBOUNCE -> enqueue(node, payload, EnqueueOptions.debounce(Debounce.reset(key, WINDOW)));
			case THROTTLE -> enqueue(node, payload, EnqueueOptions.throttle(Throttle.key(key, WINDOW)));
			case WHILE_UNFINISHED -> enqueue(node, payload, EnqueueOptions.whileUnfinished(key));
			case DEBOUNCE_SLOT -> invoke(node, payload, InvokeOptions.debounce(WINDOW, key));
			case THROTTLE_SLOT -> invoke(node, payload, InvokeOptions.throttle(WINDOW, key));
		}
	}

	private static void enqueue(Workhorse node, Payload payload, EnqueueOptions options) {
		node.queue().enqueue(WorkhorseContender.TYPE, payload, options);
	}

	private static void invoke(Workhorse node, Payload payload, InvokeOptions options) {
		node.conductor().invoke(WorkhorseContender.TYPE, payload, options);
	}

}
