package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * A queue with only a limit per key, which is nearly empty between bursts. Its nodes
 * switch between the claim of few jobs and the round robin.
 */
final class BurstTraffic implements Traffic {

	static final String KIND = "bursts";

	private static final int SLOTS = 3;

	private static final int PER_KEY = 2;

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, SLOTS).limitPerKey(KIND, PER_KEY);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> node.runFor(Duration.ofMillis(10), work, job)));
	}

	@Override
	public void call(Caller caller) {
		InvokeOptions options = InvokeOptions.withoutKey()
			.queue(KIND)
			.concurrencyKey("key-" + caller.random().nextInt(2));
		List<Work> batch = Stream.generate(() -> Caller.fresh(KIND)).limit(caller.chance(25) ? SLOTS + 1 : 1).toList();
		caller.askAll(KIND, batch,
				(works) -> caller.conductor()
					.invokeAll(works.stream().map((work) -> new InvokeRequest(KIND, work, options)).toList())
					.stream()
					.map(Answer::of)
					.toList());
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		Timeline.checkHandlers(evidence, KIND, "concurrency_key", PER_KEY);
	}

}
