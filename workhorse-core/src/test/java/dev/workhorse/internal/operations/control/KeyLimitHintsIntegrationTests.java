package dev.workhorse.internal.operations.control;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The hints that the nodes get when the limits of a key change.
 */
class KeyLimitHintsIntegrationTests extends AbstractSteppedWorkersTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	KeyLimitHintsIntegrationTests() {
		super(database);
	}

	@Test
	void jobsOfItsOwnTransactionObeyTheFirstLimit() {
		Workhorse node = start(UnaryOperator.identity());
		Loops worker = Loops.of(node).obeyOwnHints();
		worker.poll();
		database.transaction().executeWithoutResult((status) -> {
			node.jobs().keyLimits().set("default", "acme", NONE.withConcurrency(1), ADA);
			List.of(1, 2, 3).forEach((job) -> node.queue().enqueue("work", "", NOW.concurrencyKey("acme")));
		});
		worker.dispatch();
		assertThat(database.count("job_run where state = 'ready'")).isEqualTo(3);
		worker.poll();
		assertThat(claimByKey(worker)).isEqualTo(Map.of("acme", 1L));
	}

	@Test
	void onlyTheFirstLimitAndTheFirstRateOfAQueueAreAnnouncedAfterTheCommit() {
		Workhorse node = start(UnaryOperator.identity());
		List<String> hints = hintsOf(node);
		KeyLimits limits = node.jobs().keyLimits();
		database.transaction().executeWithoutResult((status) -> {
			limits.set("default", "acme", NONE.withConcurrency(1), ADA);
			assertThat(hints).isEmpty();
		});
		limits.set("default", "bob", NONE.withConcurrency(1), ADA);
		assertThat(hints).containsExactly("first limit");
		limits.override("default", "bob", NONE.withRate(1, HOUR), ADA);
		limits.set("default", "eve", NONE.withRate(1, DAY), ADA);
		assertThat(hints).containsExactly("first limit", "first limit");
	}

	@Test
	void changeRevokesClaimsAheadAndNamesAWaitingJobOfTheKey() {
		this.limits.set("default", "acme", NONE.withConcurrency(1), ADA);
		UUID waiting = add(2, "acme").get(1);
		claim(worker(), "default");
		Workhorse node = start(UnaryOperator.identity());
		List<String> hints = hintsOf(node);
		node.jobs().keyLimits().set("default", "acme", NONE.withConcurrency(2), ADA);
		node.jobs().keyLimits().set("default", "acme", NONE.withConcurrency(2), ADA);
		assertThat(hints).containsExactly("revoke", "ready default " + List.of(waiting));
	}

	@Test
	void raisedLimitIsUsedAmongManyKeysThatAreAtTheirLimit() {
		List<EnqueueRequest> requests = IntStream.range(0, 1_000)
			.mapToObj((n) -> new EnqueueRequest("work", "", NOW.concurrencyKey("key-" + n / 2)))
			.toList();
		this.node.queue().enqueueAll(requests);
		Workhorse node = start((builder) -> builder.limitPerKey("default", 1));
		Loops worker = Loops.of(node).obeyOwnHints();
		worker.poll();
		this.limits.set("default", "key-400", NONE.withConcurrency(1), ADA);
		worker.poll();
		assertThat(claim(worker, "default")).hasSize(500);
		assertThat(claimByKey(worker)).isEmpty();
		node.jobs().keyLimits().set("default", "key-400", NONE.withConcurrency(2), ADA);
		assertThat(claimByKey(worker)).isEqualTo(Map.of("key-400", 1L));
	}

}
