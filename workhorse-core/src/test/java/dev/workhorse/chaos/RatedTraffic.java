package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Bursts of jobs for a queue with a rate limit in total and for each key.
 */
final class RatedTraffic implements Traffic {

	private static final String KIND = "rated";

	private static final int TOTAL = 5;

	private static final int PER_KEY = 3;

	private static final Duration PERIOD = Duration.ofMillis(200);

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 4).limitRate(KIND, TOTAL, PERIOD).limitRatePerKey(KIND, PER_KEY, PERIOD);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> node.runFor(Duration.ZERO, work, job)));
	}

	@Override
	public void call(Caller caller) {
		EnqueueOptions options = EnqueueOptions.defaults()
			.queue(KIND)
			.concurrencyKey(caller.chance(70) ? "busy" : "quiet");
		caller.ask(KIND, Caller.fresh(KIND),
				(work) -> Answer.of(caller.queue().enqueueWithResult(KIND, work, options)));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		Timeline.checkStarts(evidence, KIND, "queue", TOTAL, PERIOD);
		Timeline.checkStarts(evidence, KIND, "concurrency_key", PER_KEY, PERIOD);
	}

}
