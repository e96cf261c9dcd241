package dev.workhorse.internal.operations.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.dispatch.SteppedQueue;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node obeys a queue's first limit of a key, and its first such rate, before a hint or
 * a poll has told it of them.
 */
@Tag(Kind.EXHAUSTIVE)
class FirstKeyLimitIntegrationTests extends AbstractSteppedWorkersTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final KeyLimit TWO_A_DAY = NONE.withRate(2, DAY);

	FirstKeyLimitIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@CsvSource({ "none, 40", "total, 40", "rate, 40", "per key, 40", "per key, 5", "ordered, 40", "ordered, 5",
			"rate per key, 40" })
	void firstRateCountsEveryStartAfterItsCommit(String limitOfQueue, int jobs) {
		Loops worker = worker(limited(limitOfQueue));
		set(TWO_A_DAY);
		add(jobs, "acme");
		int beforeThePoll = runAll(worker);
		worker.poll();
		assertThat(beforeThePoll + runAll(worker)).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "total", "rate", "per key" })
	void firstConcurrencyHoldsFromItsCommit(String limitOfQueue) {
		Loops worker = worker(limited(limitOfQueue));
		set(NONE.withConcurrency(2));
		add(40, "acme");
		List<Attempt> running = claim(worker, "default");
		worker.poll();
		running.addAll(claim(worker, "default"));
		assertThat(running).hasSize(2);
	}

	@Test
	void firstRateHoldsInAQueueWhoseKeysHadOnlyConcurrencies() {
		this.limits.set("default", "bob", NONE.withConcurrency(1), ADA);
		Loops worker = worker();
		this.limits.override("default", "acme", TWO_A_DAY, ADA);
		add(40, "acme");
		assertThat(runAll(worker)).isZero();
		worker.poll();
		assertThat(runAll(worker)).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "per key" })
	void claimAheadObeys(String limitOfQueue) {
		Loops worker = worker(limited(limitOfQueue));
		set(TWO_A_DAY);
		add(40, TWICE.concurrencyKey("acme"));
		assertThat(worker.queue("default").claimAhead(10)).isEmpty();
		worker.poll();
		assertThat(runAll(worker)).isEqualTo(2);
	}

	@Test
	void claimThatFillsABatchObeys() {
		List<String> items = new ArrayList<>();
		handle(HandlerDefinition.ofBatch("rows", String.class, 20,
				(batch) -> batch.forEach((item) -> items.add(item.context().concurrencyKey()))));
		enqueue("rows", NOW.concurrencyKey("bob"));
		SteppedQueue queue = worker().queue("default");
		List<Attempt> first = queue.claim(1);
		set(TWO_A_DAY);
		List.of(1, 2, 3).forEach((job) -> enqueue("rows", NOW.concurrencyKey("acme")));
		queue.runBatches(first);
		assertThat(items).containsExactly("bob");
	}

	@Test
	void probeObeys() {
		Loops worker = worker((node) -> node.pauseAfterFailures("default", 2));
		List.of(1, 2).forEach((failure) -> enqueue("call", NOW.maxAttempts(1)));
		worker.finish(claim(worker, "default"));
		worker.parts().pauses().storeBreakerOpening("default");
		database.clock().advance(HOUR);
		worker.poll();
		set(TWO_A_DAY);
		add(1, "acme");
		assertThat(worker.queue("default").probe()).isEmpty();
		worker.poll();
		assertThat(worker.queue("default").probe()).hasSize(1);
	}

	@Test
	void jobsWithoutAKeyAndOtherQueuesDoNotWaitForThePoll() {
		Loops worker = worker();
		set(TWO_A_DAY);
		add(3, "acme");
		add(3, NOW);
		add(3, NOW.concurrencyKey("acme").queue("other"));
		assertThat(claimByKey(worker)).isEqualTo(Map.of("no key", 3L));
		assertThat(claim(worker, "other")).hasSize(3);
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "total", "per key" })
	void jobsStartIfTheLimitIsRemovedBeforeThePoll(String limitOfQueue) {
		Loops worker = worker(limited(limitOfQueue));
		set(TWO_A_DAY);
		add(20, "acme");
		assertThat(runAll(worker)).isZero();
		set(NONE);
		worker.poll();
		assertThat(runAll(worker)).isEqualTo(20);
	}

	@Test
	void overrideThatHasEndedHoldsNothingBack() {
		this.limits.override("default", "acme", TWO_A_DAY, database.clock().now().plus(HOUR), ADA);
		database.clock().advance(HOUR);
		add(5, "acme");
		assertThat(runAll(worker())).isEqualTo(5);
	}

	private static UnaryOperator<WorkhorseBuilder> limited(String limit) {
		return (node) -> switch (limit) {
			case "total" -> node.limitTotal("default", 30);
			case "rate" -> node.limitRate("default", 30, HOUR);
			case "per key" -> node.limitPerKey("default", 30);
			case "rate per key" -> node.limitRatePerKey("default", 30, HOUR);
			case "ordered" -> node.ordered("default");
			default -> node;
		};
	}

	/** Run jobs until none may start, and count them. */
	private static int runAll(Loops worker) {
		List<Attempt> started = claim(worker, "default");
		worker.finish(started);
		return (started.isEmpty()) ? 0 : started.size() + runAll(worker);
	}

	private void set(KeyLimit limit) {
		this.limits.set("default", "acme", limit, ADA);
	}

}
