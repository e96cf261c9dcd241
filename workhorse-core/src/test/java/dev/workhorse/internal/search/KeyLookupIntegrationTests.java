package dev.workhorse.internal.search;

import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.JobKey;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.SearchHit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds the job of a key without knowing the key's scope.
 */
class KeyLookupIntegrationTests extends AbstractStoreTests {

	private static final String KEY = "order-4711";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	KeyLookupIntegrationTests() {
		super(database);
	}

	@Test
	void findsEachKindOfKeyNewestFirstEvenBehindManyJobs() {
		List<UUID> holders = List.of(enqueue("work", EnqueueOptions.idempotencyKey(KEY)), hold("orders"),
				enqueue("work", EnqueueOptions.whileUnfinished(Idempotency.key(KEY).scope("exports"))),
				this.node.queue().enqueue("ship", new Order(KEY)), invoke("sync", InvokeOptions.dedupeKey(KEY)),
				invoke("sync", InvokeOptions.dedupeKey(KEY).queue("other")));
		enqueue("work", EnqueueOptions.idempotencyKey(KEY + "1"));
		behindManyJobs(() -> assertThat(find(KEY, 10)).containsExactlyInAnyOrderElementsOf(holders)
			.isSortedAccordingTo((one, other) -> other.compareTo(one)));
		assertThat(find(KEY, 2)).isEqualTo(find(KEY, 10).subList(0, 2));
	}

	@Test
	void pastedKeyMayHaveInvisibleCharactersButNotAnotherCase() {
		UUID job = hold("orders");
		assertThat(find(" order-\u200b4711\u00a0", 10)).containsExactly(job);
		assertThat(find("ORDER-4711", 10)).isEmpty();
		assertThat(find("\u200b", 10)).isEmpty();
	}

	@Test
	void erasedJobIsFoundUntilItsKeyIsReleased() {
		UUID job = hold("orders");
		runDue();
		apply(BulkAction.erase(), job);
		assertThat(find(KEY, 10)).containsExactly(job);
		this.jobs.releaseKeyOf(job, ADA);
		assertThat(find(KEY, 10)).isEmpty();
	}

	@Test
	void scanFindsAKeyWhoseScopeTheLookupMisses() {
		UUID job = hold("orders");
		database.clock().advance(DAY.multipliedBy(2));
		assertThat(find(KEY, 10)).containsExactly(job);
		behindManyJobs(() -> {
			assertThat(find(KEY, 10)).isEmpty();
			assertThat(this.jobs.stream(JobSearch.all().matching(KEY))).map(SearchHit::id).containsExactly(job);
		});
	}

	@Test
	void typeThatANodeHandlesIsTriedWithoutASampledKey() {
		UUID job = this.node.queue().enqueue("ship", new Order(KEY));
		database.clock().advance(DAY.multipliedBy(2));
		addNode("shipper", "ship");
		behindManyJobs(() -> assertThat(find(KEY, 10)).containsExactly(job));
	}

	private UUID hold(String scope) {
		return enqueue("work", EnqueueOptions.idempotency(Idempotency.key(KEY).scope(scope)));
	}

	// The rollback removes them, because they have no state.
	private void behindManyJobs(Runnable check) {
		database.transaction().executeWithoutResult((status) -> {
			status.setRollbackOnly();
			database.jdbc().execute("""
					insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
					select cast('7' || lpad(to_hex(n), 31, '0') as uuid), 'default', 'filler', '1', 0, '{}', now()
					from generate_series(1, 10000) as n""");
			check.run();
		});
	}

	private List<UUID> find(String text, int max) {
		return Internals.of(this.node).reports().keyLookup().find(text, max).stream().map(SearchHit::id).toList();
	}

	record Order(@JobKey String number) {
	}

}
