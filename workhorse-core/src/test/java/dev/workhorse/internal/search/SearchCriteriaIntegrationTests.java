package dev.workhorse.internal.search;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.recurring.Recurrence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each criterion of a search also applies if another one supplies the candidates.
 */
class SearchCriteriaIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	SearchCriteriaIntegrationTests() {
		super(database);
	}

	@Test
	void criteriaNarrowAListOfIds() {
		UUID parent = runParent("parent", "unhandled");
		UUID member = enqueue("work", LATER.tags("ada").queue("other"));
		UUID waiter = enqueue("work", NOW.after(member));
		UUID[] all = { parent, child(parent), member, waiter };
		assertThat(hits(JobSearch.all().childrenOf(parent), all)).containsExactly(child(parent));
		assertThat(hits(JobSearch.all().membersOf(waiter), all)).containsExactly(member);
		assertThat(hits(JobSearch.all().inWorkflowOf(waiter), all)).containsExactly(waiter, member);
		assertThat(hits(JobSearch.of(JobFilter.all().tagged("ada")), all)).containsExactly(member);
		assertThat(hits(JobSearch.of(JobFilter.all().inQueue("other")), all)).containsExactly(member);
	}

	@Test
	void deadLetterIsNotRetrying() {
		UUID letter = enqueueAndRun("call");
		UUID retrying = run("call", TWICE);
		assertThat(hits(JobSearch.all().retrying(), letter, retrying)).containsExactly(retrying);
	}

	@Test
	void periodSelectsTheJobsThatWereAcceptedFailedPostponedOrFinishedInIt() {
		UUID before = run("work", NOW);
		UUID finished = enqueue("work", LATER);
		UUID failedAgain = run("call", TWICE);
		UUID postponed = run("busy", NOW);
		UUID idle = enqueue("work", NOW.delay(DAY));
		Instant from = database.clock().now().plus(HOUR);
		database.clock().advance(HOUR);
		UUID accepted = enqueue("work", NOW.delay(DAY));
		runDue();
		database.clock().advance(HOUR);
		UUID after = run("call", TWICE);
		UUID[] all = { before, finished, failedAgain, postponed, idle, accepted, after };
		JobSearch period = JobSearch.all().activeFrom(from).activeUntil(from.plus(HOUR));
		assertThat(hits(period, all)).containsExactlyInAnyOrder(finished, failedAgain, postponed, accepted);
		assertThat(hits(period.everFailed(), all)).containsExactly(failedAgain);
		assertThat(hits(period.everPostponed(), all)).containsExactly(postponed);
		assertThat(hits(period.finished(), all)).containsExactlyInAnyOrder(finished, failedAgain);
		assertThat(hits(JobSearch.all().activeUntil(from).finished(), all)).containsExactly(before);
		assertThat(hits(period.everFailed().everPostponed(), all)).isEmpty();
		assertThat(hits(JobSearch.all().everFailed(), all)).containsExactlyInAnyOrder(failedAgain, after);
		assertThat(hits(JobSearch.all().activeFrom(from.plus(HOUR)), all)).containsExactlyInAnyOrder(postponed, after);
	}

	@Test
	void periodSkipsTheJobsOfNodesWhoseClocksWereOverAnHourPastItsEnd() {
		enqueue("work", NOW);
		assertThat(List.of(50, 70))
			.map((minutes) -> JobSearch.all().activeUntil(Instant.now().minusSeconds(60L * minutes)))
			.map((search) -> this.jobs.search(search, null, 1).scanned())
			.containsExactly(1, 0);
	}

	@Test
	void erasureNamesOnlyRecurringJobsThatMeetTheOtherCriteriaToo() {
		Recurrence hourly = Recurrence.every(HOUR).tags("shop");
		this.node.recurringJobs().put("hers", "work", "ada", hourly);
		this.node.recurringJobs().put("other type", "call", "ada", hourly);
		this.node.recurringJobs().put("other queue", "work", "ada", hourly.queue("other"));
		this.node.recurringJobs().put("other tag", "work", "ada", Recurrence.every(HOUR));
		JobSearch search = JobSearch.of(JobFilter.all().ofType("work").inQueue("default").tagged("shop"))
			.matching("ada")
			.inPayloads();
		assertThat(this.jobs.erase(search, ADA).recurringJobs().items()).containsExactly("hers");
	}

	@Test
	void hitLeavesOutALargePayloadEvenIfItIsStoredCompressed() {
		UUID large = this.node.queue().enqueue("work", "x".repeat(100_000));
		assertThat(this.jobs.search(JobSearch.all().among(List.of(large)), null, 1).hits())
			.extracting(SearchHit::payload)
			.containsOnlyNulls();
	}

	@Test
	void hitHasThePreviewOfItsKeyUntilThatIsReleasedOrErased() {
		UUID released = enqueue("work", EnqueueOptions.idempotencyKey("invoice-2031-000000000017"));
		UUID erased = enqueue("work", EnqueueOptions.idempotencyKey("invoice-2031-000000000018"));
		assertThat(hit(released).keyPreview()).isEqualTo("invo…17");
		this.jobs.releaseKeyOf(released, ADA);
		this.jobs.erase(JobSearch.all().among(List.of(erased)), ADA);
		assertThat(hit(released).keyPreview()).isNull();
		assertThat(hit(erased).keyPreview()).isNull();
	}

	@Test
	void hitHasAStartOnlyIfItIsRunningOrHasEndedSo() {
		UUID succeeded = run("work", NOW);
		assertThat(hit(succeeded).startedAt()).isNotNull().isEqualTo(job(succeeded).startedAt());
		assertThat(hit(run("call", TWICE)).startedAt()).isNull();
		assertThat(hit(run("nap", NOW)).startedAt()).isNull();
	}

	@Test
	void hitHasTheBoundedMessageOfTheErrorThatItNames() {
		handle("wordy", (payload, job) -> {
			throw RetryLaterException.withoutAttempt("x".repeat(100_000), HOUR);
		});
		UUID letter = run("call", NOW);
		UUID erased = run("call", NOW);
		this.jobs.erase(JobSearch.all().among(List.of(erased)), ADA);
		UUID superseded = invoke("busy", InvokeOptions.latest("stock"));
		runDue();
		invoke("busy", InvokeOptions.latest("stock"));
		assertThat(List.of(letter, run("call", TWICE), superseded, erased, run("work", NOW)))
			.map((job) -> hit(job).errorMessage())
			.containsExactly("The provider is down", "The provider is down", "Busy", null, null);
		assertThat(hit(run("wordy", NOW)).errorMessage()).isEqualTo("x".repeat(2_000) + "…");
	}

	private SearchHit hit(UUID id) {
		return this.jobs.search(JobSearch.all().among(List.of(id)), null, 1).hits().get(0);
	}

	private List<UUID> hits(JobSearch search, UUID... among) {
		return this.jobs.search(search.among(List.of(among)), null, 10).hits().stream().map(SearchHit::id).toList();
	}

}
