package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;

import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Limited queues whose handlers keep running after they were superseded or timed out.
 */
final class LimitedTraffic implements Traffic {

	private static final String LIMITED = "limited";

	/** Has no limit but that of its {@code latest} keys. */
	private static final String EXCLUSIVE = "exclusive";

	private static final int TOTAL = 3;

	private static final int PER_KEY = 2;

	private static final Duration TIMEOUT = Duration.ofMillis(80);

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(LIMITED, 3).limitTotal(LIMITED, TOTAL).limitPerKey(LIMITED, PER_KEY).workOn(EXCLUSIVE, 3);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		Handler<Work> handler = (work, job) -> node
			.runFor((job.attempt() == 1) ? TIMEOUT.multipliedBy(3) : Duration.ZERO, work, job);
		return List.of(node.handler(LIMITED, handler), node.handler(EXCLUSIVE, handler));
	}

	@Override
	public void call(Caller caller) {
		String kind = caller.chance(40) ? LIMITED : EXCLUSIVE;
		String subject = Caller.fresh(kind).subject();
		InvokeOptions.Schedulable options = (kind.equals(LIMITED) ? InvokeOptions.dedupeKey(subject)
				: InvokeOptions.latest(subject))
			.queue(kind)
			.concurrencyKey(caller.chance(70) ? "busy" : "quiet");
		if (caller.chance(70)) {
			options = options.executionTimeout(TIMEOUT)
				.maxAttempts(2)
				.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1)));
		}
		invoke(caller, kind, new Work(subject, 1), options);
		caller.pause(60);
		invoke(caller, kind, new Work(subject, 2), options);
	}

	private static void invoke(Caller caller, String kind, Work work, InvokeOptions options) {
		caller.ask(kind, work, (asked) -> Answer.of(caller.conductor().invokeWithResult(kind, asked, options)));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(LIMITED);
		evidence.checkRequestsThatMayFail(EXCLUSIVE);
		Timeline.checkHandlers(evidence, LIMITED, "queue", TOTAL);
		Timeline.checkHandlers(evidence, LIMITED, "concurrency_key", PER_KEY);
		Timeline.checkHandlers(evidence, EXCLUSIVE, "subject", 1);
	}

}
