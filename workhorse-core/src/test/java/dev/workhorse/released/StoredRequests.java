package dev.workhorse.released;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.RetryPolicy;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.runtime.Workhorse;

/**
 * The keyed requests in the dumps, by name. This class is also compiled against each
 * release. Do not change a request: the dumps hold its answer.
 */
final class StoredRequests {

	static final Duration HOUR = Duration.ofHours(1);

	private final Map<String, Function<Workhorse, UUID>> requests = new LinkedHashMap<>();

	/**
	 * Requests whose jobs the release has started.
	 */
	static StoredRequests started() {
		StoredRequests all = new StoredRequests();
		for (String type : List.of("echo", "long", "sleeping", "listening", "parent")) {
			all.enqueue(type, type, EnqueueOptions.idempotencyKey(type));
		}
		all.enqueue("cancelled-parent", "parent", EnqueueOptions.idempotencyKey("cancelled-parent"));
		all.enqueue("retrying", "failing",
				EnqueueOptions.idempotencyKey("retrying").retryPolicy(RetryPolicy.fixed(HOUR)));
		all.enqueue("dead", "failing", EnqueueOptions.idempotencyKey("dead").maxAttempts(1));
		all.enqueue("redriven", "failing", EnqueueOptions.idempotencyKey("redriven").maxAttempts(1));
		all.enqueue("limited", "long", EnqueueOptions.idempotencyKey("limited").queue("limited").concurrencyKey("a"));
		all.invoke("retained", "echo", InvokeOptions.dedupeKey("retained"));
		all.emit("dispatched-event");
		return all;
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 */
	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		all.enqueue("ready", "echo", EnqueueOptions.idempotencyKey("ready"));
		all.enqueue("paused", "echo", EnqueueOptions.idempotencyKey("paused").queue("paused"));
		all.enqueue("scoped", "echo", EnqueueOptions.idempotency(Idempotency.key("clé").scope("redrive").ttl(HOUR)));
		for (String seconds : List.of("00", "00.120", "00.000100", "00.123456789")) {
			all.enqueue("options-" + seconds, "echo",
					EnqueueOptions.idempotencyKey(seconds)
						.runAt(Instant.parse("2020-01-01T00:00:" + seconds + "Z"))
						.deadline(Instant.parse("2100-01-01T00:00:" + seconds + "Z"))
						.queue("limited")
						.concurrencyKey("a")
						.priority(70)
						.tags("b", "a")
						.maxAttempts(7)
						.retryPolicy(RetryPolicy.exponential(Duration.ofSeconds(1), HOUR))
						.executionTimeout(HOUR));
		}
		all.enqueue("reset", "echo", EnqueueOptions.debounce(Debounce.reset("reset", HOUR)));
		all.enqueue("preserve", "echo", EnqueueOptions.debounce(Debounce.preserve("preserve", HOUR)));
		all.enqueue("throttle", "echo", EnqueueOptions.throttle(Throttle.key("throttle", HOUR)));
		all.invoke("delayed", "echo", InvokeOptions.dedupeKey("delayed").delay(HOUR));
		all.invoke("superseding", "long", InvokeOptions.dedupeKey("superseded"));
		all.invoke("throttle-slot", "echo", InvokeOptions.throttle(HOUR));
		all.invoke("throttle-slot-key", "echo", InvokeOptions.throttle(HOUR, "a"));
		all.invoke("debounce-slot", "echo", InvokeOptions.debounce(HOUR));
		all.invoke("debounce-slot-key", "echo", InvokeOptions.debounce(HOUR, "b"));
		all.emit("pending-event");
		return all;
	}

	void add(String name, Function<Workhorse, UUID> request) {
		this.requests.put(name, request);
	}

	void enqueue(String name, String type, EnqueueOptions options) {
		this.requests.put(name, (node) -> node.queue().enqueue(type, Map.of("name", name), options));
	}

	void invoke(String name, String type, InvokeOptions options) {
		this.requests.put(name, (node) -> node.conductor().invoke(type, Map.of("name", name), options));
	}

	private void emit(String name) {
		this.requests.put(name, (node) -> node.conductor()
			.emit("ordered", Map.of("order", name, "country", "de"), EmitOptions.dedupeKey(name)));
	}

	Map<String, UUID> sendTo(Workhorse node) {
		Map<String, UUID> answers = new LinkedHashMap<>();
		this.requests.forEach((name, request) -> answers.put(name, request.apply(node)));
		return answers;
	}

}
