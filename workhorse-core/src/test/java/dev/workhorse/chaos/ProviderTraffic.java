package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.TestSeed;

/**
 * Jobs whose provider is down for two seconds of every eleven. Their handlers then fail,
 * postpone, or pause their queue, type or key, and nobody resumes that.
 */
final class ProviderTraffic implements Traffic {

	private static final String KIND = "provider";

	private static final Duration RETRY_AFTER = Duration.ofMillis(200);

	private static final String COUNTED_TWICE = """
			select format('%s: %s entries', job_id, count(*))
			from workhorse.job_event
			where kind = ?
			group by job_id
			having count(*) > 1
			""";

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 2).pauseAfterFailures(KIND, 2);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> {
			if (node.nature() == Nature.WILD && Instant.now().getEpochSecond() % 11 < 2) {
				throw switch (TestSeed.shared().nextInt(8)) {
					case 0 -> RetryLaterException.withoutAttempt("429", RETRY_AFTER);
					case 1 -> RetryLaterException.pausingQueue("503", RETRY_AFTER);
					case 2 -> RetryLaterException.pausingType("503", RETRY_AFTER);
					case 3 -> RetryLaterException.pausingKey("429", RETRY_AFTER);
					default -> new IllegalStateException("bad luck");
				};
			}
			return node.run(work, job);
		}));
	}

	@Override
	public void call(Caller caller) {
		EnqueueOptions options = EnqueueOptions.defaults()
			.queue(KIND)
			.concurrencyKey("account-" + caller.random().nextInt(3));
		caller.ask(KIND, Caller.fresh(KIND),
				(work) -> Answer.of(caller.queue().enqueueWithResult(KIND, work, options)));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.check("the postponements of a job are one entry of its history", COUNTED_TWICE, "postponed");
	}

}
