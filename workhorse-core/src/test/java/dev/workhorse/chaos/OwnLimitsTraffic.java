package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Concurrency keys with limits of their own, in a queue without any. A node that starts
 * must know of them before it claims. Overrides only lower them, and end soon.
 */
final class OwnLimitsTraffic implements Traffic {

	static final String KIND = "plans";

	private static final List<String> KEYS = List.of("busy", "quiet");

	private static final Audit AUDIT = new Audit("ada", "Chaos");

	private static final int CONCURRENCY = 2;

	private static final int STARTS = 5;

	private static final Duration PERIOD = Duration.ofMillis(200);

	/**
	 * Set the limits before any node starts, so that they apply to every claim.
	 */
	static void setLimits(DataSource dataSource) {
		KeyLimits limits = Workhorse.builder(dataSource).build().jobs().keyLimits();
		KeyLimit plan = KeyLimit.none().withConcurrency(CONCURRENCY).withRate(STARTS, PERIOD);
		KEYS.forEach((key) -> limits.set(KIND, key, plan, AUDIT));
	}

	static String key(Caller caller) {
		return KEYS.get(caller.chance(70) ? 0 : 1);
	}

	/**
	 * Slow runs reach the concurrency, and quick ones the rate.
	 */
	static HandlerDefinition handler(Node node, String type) {
		return node.handler(type, (work, job) -> node
			.runFor((work.subject().hashCode() % 4 == 0) ? PERIOD.dividedBy(2) : Duration.ZERO, work, job));
	}

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 3);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(handler(node, KIND));
	}

	@Override
	public void call(Caller caller) {
		String key = key(caller);
		if (caller.chance(15)) {
			caller.maintain(KIND, () -> override(caller, key));
		}
		EnqueueOptions options = EnqueueOptions.defaults().queue(KIND).concurrencyKey(key);
		caller.ask(KIND, Caller.fresh(KIND),
				(work) -> Answer.of(caller.queue().enqueueWithResult(KIND, work, options)));
	}

	private static void override(Caller caller, String key) {
		KeyLimit lower = caller.chance(50) ? KeyLimit.none().withConcurrency(1) : KeyLimit.none().withRate(2, PERIOD);
		Instant until = Instant.now().plus(PERIOD);
		try {
			caller.jobs().keyLimits().override(KIND, key, caller.chance(30) ? KeyLimit.none() : lower, until, AUDIT);
		}
		catch (InvalidRequestException ex) {
			// A call that a fault has delayed may find that its time has passed.
			if (until.isAfter(Instant.now())) {
				throw ex;
			}
		}
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		Timeline.checkHandlers(evidence, KIND, "concurrency_key", CONCURRENCY);
		Timeline.checkStarts(evidence, KIND, "concurrency_key", STARTS, PERIOD);
	}

}
