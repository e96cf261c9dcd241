package dev.workhorse.internal.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.TimelineEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Finds and changes the jobs of exactly one concurrency key.
 */
class CustomerSearchIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final JobSearch ACME = JobSearch.all().withConcurrencyKey("acme");

	private static final EnqueueOptions.Schedulable HERS = NOW.concurrencyKey("acme");

	CustomerSearchIntegrationTests() {
		super(database);
	}

	@Test
	void findsCountsAndCancelsTheWholeKeyInEveryState() {
		UUID done = run("work", HERS);
		UUID failed = run("call", HERS);
		UUID asleep = run("nap", HERS);
		UUID dependent = run("work", HERS.after(asleep));
		this.jobs.partPauses().pause(QueuePart.ofKey("default", "acme"), ADA);
		UUID parked = run("work", HERS);
		UUID scheduled = enqueue("work", HERS.delay(HOUR).tags("spring"));
		List<UUID> others = Stream.of("Acme", "acme-eu", "acme ", "acm_")
			.map((key) -> enqueue("work", NOW.concurrencyKey(key).tags("acme", "spring")))
			.toList();
		UUID keyless = enqueue("work", NOW.after(others));
		assertThat(ids(ACME)).containsExactly(scheduled, parked, dependent, asleep, failed, done);
		assertThat(ids(ACME.waitingToRun().oldestFirst())).containsExactly(asleep, dependent, parked, scheduled);
		assertThat(ids(ACME.matching("spring"))).containsExactly(scheduled);
		assertThat(ids(JobSearch.of(JobFilter.all().tagged("spring")).withConcurrencyKey("acme")))
			.containsExactly(scheduled);
		assertThat(ids(ACME.among(others))).isEmpty();
		assertThat(this.jobs.catalog().count(SearchCriteria.of(ACME)).all().jobs()).isEqualTo(6);

		assertThat(complete(BulkAction.cancel()).applied()).isEqualTo(4);

		runDue();
		assertThat(others).map(this::state).containsOnly(JobState.SUCCEEDED);
		assertThat(state(keyless)).isEqualTo(JobState.SUCCEEDED);
	}

	static Stream<BulkAction> actions() {
		return Stream.of(BulkAction.cancel(), BulkAction.purge(), BulkAction.runNow(),
				BulkAction.rescheduleTo(START.plus(DAY.multipliedBy(365))), BulkAction.retry(), BulkAction.redrive(),
				BulkAction.dismiss());
	}

	@ParameterizedTest
	@MethodSource("actions")
	void actionChangesOnlyHerJob(BulkAction action) {
		for (String key : List.of("acme", "Acme")) {
			run("call", NOW.concurrencyKey(key));
			enqueue("work", LATER.concurrencyKey(key));
		}
		List<UUID> others = ids(JobSearch.all().withConcurrencyKey("Acme"));
		List<List<TimelineEntry>> before = others.stream().map(this.jobs::timeline).toList();
		assertThat(complete(action).applied()).isOne();
		assertThat(others).map(this.jobs::timeline).isEqualTo(before);
	}

	@Test
	void abortSelectsOnlyHerRunningJob() {
		handle("count", (payload,
				job) -> effect(job.concurrencyKey() + " " + this.jobs.prepareBulk(BulkAction.abort(), ACME).total()));
		run("count", HERS);
		run("count", NOW.concurrencyKey("Acme"));
		assertThat(this.effects).containsExactly("acme 1", "Acme 0");
	}

	@Test
	void invalidKeyIsRefused() {
		for (String key : Arrays.asList(null, "", " ", "a\0", "a".repeat(1_000))) {
			assertThatExceptionOfType(InvalidRequestException.class)
				.isThrownBy(() -> JobSearch.all().withConcurrencyKey(key))
				.withMessageContainingAll("concurrencyKey", "UTF-8 bytes");
		}
	}

	@Test
	void streamReadsEachPageOnlyWhenItIsNeeded() {
		Iterator<SearchHit> hits = this.jobs.stream(ACME.oldestFirst()).iterator();
		this.node.queue().enqueueAll(Collections.nCopies(101, new EnqueueRequest("work", "x", HERS)));
		List<UUID> found = new ArrayList<>();
		IntStream.range(0, 100).forEach((hit) -> found.add(hits.next().id()));
		this.node.queue().enqueueAll(Collections.nCopies(1_000, new EnqueueRequest("work", "x", HERS)));
		hits.forEachRemaining((hit) -> found.add(hit.id()));
		assertThat(found).hasSize(1_101).doesNotHaveDuplicates().isEqualTo(ids(ACME.oldestFirst()));
	}

	private BulkProgress complete(BulkAction action) {
		return this.jobs.completeBulk(this.jobs.prepareBulk(action, ACME).id(), ADA);
	}

	private List<UUID> ids(JobSearch search) {
		return this.jobs.stream(search).map(SearchHit::id).toList();
	}

}
