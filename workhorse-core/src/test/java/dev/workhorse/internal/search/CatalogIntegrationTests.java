package dev.workhorse.internal.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.JobCatalog;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Counts by state, folds and suggestions, also behind 10,000 newer jobs.
 */
@Tag(Kind.EXHAUSTIVE)
class CatalogIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final SearchCriteria CALLS = SearchCriteria.ALL.ofType("call");

	private final JobCatalog catalog = this.jobs.catalog();

	private int seeds;

	CatalogIntegrationTests() {
		super(database);
	}

	@Test
	void countsObeyEveryCriterionOfTheSearch() {
		run("call", TWICE.tags("ada"));
		run("call", NOW.tags("ada"));
		enqueue("call", LATER.tags("bob"));
		enqueue("work", NOW.tags("ada"));
		assertThat(counts(CALLS)).isEqualTo("all 3, waiting to run 2, retrying 1, scheduled 2, failed 1");
		assertThat(counts(CALLS.matching("bob"))).isEqualTo("all 1, waiting to run 1, scheduled 1");
		assertThat(counts(SearchCriteria.ALL.matching("ada").waitingToRun()))
			.isEqualTo("all 2, waiting to run 2, retrying 1, scheduled 1, ready 1");
	}

	@Test
	void jobThatIsClaimedAheadCountsOnceInAllButIsBothReadyAndRunning() {
		UUID job = enqueue("call", NOW);
		claim(job, true);
		assertThat(counts(SearchCriteria.ALL)).isEqualTo(counts(CALLS))
			.isEqualTo("all 1, waiting to run 1, ready 1, running 1");
		assertThat(this.jobs.search(SearchCriteria.ALL.waitingToRun(), null, 1).hits()).hasSize(1);
	}

	@Test
	void rareStatesAreExactBehindManyNewerJobsAndTheOthersSaySo() {
		UUID retrying = run("call", TWICE.tags("ada"));
		run("call", NOW);
		run("work", NOW.tags("ada"));
		enqueue("nap", LATER);
		seedRuns("'tick'", 10_001);
		assertThat(counts(SearchCriteria.ALL))
			.isEqualTo("all 10004+, waiting to run 2, retrying 1, scheduled 2, succeeded 10001+, failed 1");
		assertThat(counts(CALLS))
			.isEqualTo("all 2+, waiting to run 1, retrying 1, scheduled 1, succeeded 0+, failed 1");
		assertThat(counts(SearchCriteria.ALL.matching(retrying.toString())))
			.isEqualTo("all 1+, waiting to run 1, retrying 1, scheduled 1, succeeded 0+");
		assertThat(counts(SearchCriteria.ALL.tagged("ada"))).as("a rare tag has an index")
			.isEqualTo("all 2, waiting to run 1, retrying 1, scheduled 1, succeeded 1");
	}

	@Test
	void backlogOfOneQueueDoesNotCapTheReadyJobsOfAnother() {
		enqueue("work", NOW.queue("mail"));
		seedJobs("null", 10_001);
		database.jdbc().update("""
				insert into workhorse.job_run (job_id, queue, type, priority, state, run_at)
				select id, queue, type, priority, 'ready', created_at from workhorse.job where type = 'tick'""");
		assertThat(counts(SearchCriteria.ALL.inQueue("mail"))).isEqualTo("all 1, waiting to run 1, ready 1");
		assertThat(counts(SearchCriteria.ALL))
			.isEqualTo("all 10001+, waiting to run 10001+, retrying 0+, ready 10001+");
	}

	@Test
	void stateIsCappedIfTheTextWasNotComparedWithAllOfItsJobs() {
		seedRuns("null", 6_000);
		database.jdbc().update("update workhorse.job_outcome set state = 'cancelled'");
		seedRuns("null", 5_000);
		assertThat(counts(SearchCriteria.ALL.ofType("tick"))).isEqualTo("all 11000, succeeded 5000, cancelled 6000");
		assertThat(counts(SearchCriteria.ALL.matching("ada"))).isEqualTo("all 0+, cancelled 0+");
	}

	@Test
	void stateWithExactlyTenThousandJobsIsExact() {
		enqueue("work", NOW);
		seedRuns("null", 10_000);
		assertThat(counts(SearchCriteria.ALL.ofType("tick"))).isEqualTo("all 10000, succeeded 10000");
	}

	@Test
	void largeWorkflowIsWalkedOnceAndSoCapsEveryCount() {
		UUID parent = enqueue("work", NOW);
		seedRuns("null", 10_000);
		database.jdbc()
			.update("update workhorse.job set parent_id = ?, child_name = id, depth = 1 where type = 'tick'", parent);
		assertThat(counts(SearchCriteria.ALL.inWorkflowOf(parent))).contains("ready 0+", "succeeded 10000+");
		assertThat(counts(SearchCriteria.ALL.childrenOf(parent))).isEqualTo("all 10000, succeeded 10000");
		database.jdbc().update("delete from workhorse.job_outcome; delete from workhorse.job where type = 'tick'");
	}

	@Test
	void runsFoldByScheduleStateAndErrorButNeverWhileTheyRun() {
		handle("flaky", (payload, job) -> {
			if (payload.equals("other error")) {
				throw new UnsupportedOperationException();
			}
			return (payload.equals("error")) ? call(payload) : payload;
		});
		List<UUID> runs = new ArrayList<>();
		for (String payload : List.of("fine", "error", "other error", "error", "fine", "fine")) {
			this.node.recurringJobs().put("sync", "flaky", payload, Recurrence.every(HOUR));
			runs.add(runOccurrence("sync"));
		}
		this.node.recurringJobs().put("sync", "unhandled", "", Recurrence.every(HOUR).overlap(true));
		runs.addAll(List.of(runOccurrence("sync"), runOccurrence("sync")));
		runs.subList(6, 8).forEach((run) -> claim(run, false));
		List<SearchHit> hits = this.catalog.searchFolded(SearchCriteria.ALL, null, 10).hits();
		assertThat(hits).extracting(SearchHit::id, (hit) -> ((FoundHit) hit).foldedRuns())
			.containsExactly(tuple(runs.get(7), 0), tuple(runs.get(6), 0), tuple(runs.get(5), 3), tuple(runs.get(3), 2),
					tuple(runs.get(2), 1));
		SearchCriteria ofFold = SearchCriteria.ALL.in(JobState.SUCCEEDED)
			.acceptedFrom(((FoundHit) hits.get(2)).foldedSince());
		assertThat(this.jobs.search(ofFold.occurrencesOf(hits.get(2).recurringJob()), null, 10).hits()).hasSize(3);
		assertThat(this.jobs.search(SearchCriteria.ALL, null, 10).hits())
			.extracting((hit) -> ((FoundHit) hit).foldedRuns())
			.hasSize(8)
			.containsOnly(0);
	}

	@Test
	void foldsTakeNoRowsFromOtherJobsAndStepsMissNone() {
		UUID oldest = run("work", NOW);
		UUID older = run("work", NOW);
		seedRuns("'tick-' || n % 3", 900);
		SearchStep first = this.catalog.searchFolded(SearchCriteria.ALL, null, 1);
		assertThat(first.hits()).extracting((hit) -> ((FoundHit) hit).foldedRuns()).containsExactly(300, 300, 300, 0);
		SearchStep second = this.catalog.searchFolded(SearchCriteria.ALL, first.next(), 1);
		assertThat(List.of(first.hits().get(3).id(), second.hits().get(0).id())).containsExactlyInAnyOrder(older,
				oldest);
		assertThat(second.next()).isNull();
	}

	@Test
	void stepHasAtMost200Folds() {
		seedRuns("'tick-' || n", 201);
		SearchStep first = this.catalog.searchFolded(SearchCriteria.ALL, null, 50);
		assertThat(first.hits()).hasSize(200);
		assertThat(this.catalog.searchFolded(SearchCriteria.ALL, first.next(), 50).hits())
			.extracting(SearchHit::recurringJob)
			.containsExactly("tick-1");
	}

	@Test
	void suggestsWhatNodesHandleAndWhatIsOpenBehindManyNewerJobs() {
		run("call", NOW.tags("failed"));
		enqueue("unhandled", LATER.queue("mail").tags("live"));
		run("work", NOW.tags("old"));
		UUID erased = enqueue("unhandled", LATER.tags("erased"));
		this.jobs.erase(JobSearch.all().among(List.of(erased)), ADA);
		this.node.recurringJobs().put("yearly", "report", "", Recurrence.every(DAY).queue("reports"));
		addNode("shop-1", "invoice.send", "queues = '{invoices}'");
		seedRuns("'tick'", 10_000);
		JobCatalog.Suggestions suggestions = this.catalog.suggestions();
		assertThat(suggestions.types().items()).startsWith("tick")
			.contains("call", "unhandled", "report", "invoice.send");
		assertThat(suggestions.queues().items()).containsExactly("default", "mail", "reports", "invoices");
		assertThat(suggestions.tags().items()).containsExactly("failed", "live");
		assertThat(suggestions.tags().capped()).isFalse();
	}

	@Test
	void suggestsTheThousandMostFrequentTagsAndSaysThatThereAreMore() {
		this.node.queue()
			.enqueueAll(IntStream.range(0, 1_000)
				.mapToObj((n) -> new EnqueueRequest("work", "", NOW.tags("customer:" + n, "shop")))
				.toList());
		assertThat(this.catalog.suggestions().tags().items()).hasSize(1_000).startsWith("shop");
		assertThat(this.catalog.suggestions().tags().capped()).isTrue();
	}

	// Lists the counts that are not exactly zero.
	private String counts(SearchCriteria search) {
		JobCatalog.Counts counts = this.catalog.count(search);
		List<String> texts = new ArrayList<>(List.of(text("all", counts.all()),
				text("waiting to run", counts.waitingToRun()), text("retrying", counts.retrying())));
		for (JobState state : JobState.values()) {
			texts.add(text(state.label(), counts.in(state)));
		}
		texts.removeIf((text) -> text.endsWith(" 0"));
		return String.join(", ", texts);
	}

	private static String text(String name, JobCatalog.Count count) {
		return name + " " + count.jobs() + ((count.isCapped()) ? "+" : "");
	}

	private static void claim(UUID job, boolean ahead) {
		database.jdbc().update("""
				update workhorse.job_run
				set state = 'running', ahead = ?, attempt = 1, fence = 1, worker = gen_random_uuid(),
				  started_at = workhorse.clock(), lease_until = workhorse.clock() + interval '1 hour'
				where job_id = ?""", ahead, job);
	}

	private void seedRuns(String schedule, int count) {
		database.clock().advance(Duration.ofSeconds(1));
		seedJobs(schedule, count);
		database.jdbc().update("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				select id, 'succeeded', 1, created_at from workhorse.job where type = 'tick'
				on conflict do nothing""");
	}

	/**
	 * Store jobs that are newer than all others.
	 * @param schedule the name of the schedule of job {@code n}, as SQL
	 */
	private void seedJobs(String schedule, int count) {
		database.jdbc()
			.update("""
					insert into workhorse.job (id, queue, type, payload, priority, options, created_at, occurrence)
					select cast('0f00' || lpad(to_hex(?), 8, '0') || lpad(to_hex(n), 20, '0') as uuid), 'default', 'tick', '1',
					  0, '{}', workhorse.clock(),
					 case when name is not null then jsonb_build_object('name', name, 'planned', to_timestamp(n)) end
					from generate_series(1, ?) as n, cast(%s as text) as name"""
				.formatted(schedule), this.seeds++, count);
	}

}
