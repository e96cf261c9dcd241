package dev.workhorse.growth;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Page;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a step of a search or a list stops at its bounds.
 */
@Tag(Kind.COST)
class SearchGrowthIntegrationTests extends AbstractGrowthTests {

	/** Half of them are live, which is more than a step reads. */
	private static final int JOBS = 20_100;

	private static final JobSearch RUNNING_ON_NODE = JobSearch.of(JobFilter.all().in(JobState.RUNNING)).onNode("idle");

	private static final JobSearch RARE_TYPE = JobSearch.of(JobFilter.all().ofType("rare"));

	private static final List<JobSearch> SEARCHES = List.of(JobSearch.all().onNode("idle"),
			JobSearch.all().onNode("idle").oldestFirst(), JobSearch.all().oldestFirst(),
			JobSearch.all().waitingToRun().oldestFirst());

	@Test
	void readsNoMoreRowsWithMoreJobs() {
		start((payload, job) -> null);
		seed(1, JOBS);
		List<Long> small = SEARCHES.stream().map(this::rowsOfAStep).toList();
		seed(JOBS + 1, 2 * JOBS);
		for (int i = 0; i < small.size(); i++) {
			assertThat(rowsOfAStep(SEARCHES.get(i))).as("rows of search %d", i)
				.isPositive()
				.isLessThanOrEqualTo(small.get(i) + 1_000);
		}
		// Either order reads only the table and its index, with no lookup for a job.
		assertThat(blocksToTheEnd(RARE_TYPE.oldestFirst())).isBetween(1L, 1_200L);
		assertThat(blocksToTheEnd(RARE_TYPE)).isBetween(1L, 1_200L);
		assertThat(blocks(() -> assertThat(step(RUNNING_ON_NODE).next()).isNull())).isLessThan(100);
	}

	@Test
	void fullPageOfAListReadsNoMoreWithMoreJobs() {
		assertFlat("blocks for a page of a list", 1_000, (size) -> {
			start((payload, job) -> null);
			seed(1, size);
			return blocks(() -> assertThat(this.node.jobs().list(JobFilter.all(), null, 50).items()).hasSize(50));
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void pageOfARareTypeIsFilledFromBeyondTheShortScan(boolean byTag) {
		start((payload, job) -> null);
		EnqueueOptions tagged = EnqueueOptions.defaults().tags("shop");
		List<UUID> rare = Stream.generate(() -> this.node.queue().enqueue("rare", "", tagged)).limit(3).toList();
		this.node.queue().enqueueAll(Collections.nCopies(50, new EnqueueRequest("work", "", tagged)));
		UUID newest = this.node.queue().enqueue("rare", "", tagged);
		JobFilter filter = ((byTag) ? JobFilter.all().tagged("shop") : JobFilter.all()).ofType("rare");
		Page<JobSummary> first = this.node.jobs().list(filter, null, 2);
		assertThat(first.items()).extracting(JobSummary::id).containsExactly(newest, rare.get(2));
		Page<JobSummary> last = this.node.jobs().list(filter, first.next(), 2);
		assertThat(last.items()).extracting(JobSummary::id).containsExactly(rare.get(1), rare.get(0));
		assertThat(last.next()).isNull();
	}

	// Blocks would hide a scan of a whole index among the lookups.
	private long rowsOfAStep(JobSearch search) {
		long before = rowsSoFar();
		assertThat(step(search).next()).as("the cursor of a step that stopped early").isNotNull();
		return rowsSoFar() - before;
	}

	// One step must skim all jobs, and not only scan its 10,000.
	private long blocksToTheEnd(JobSearch search) {
		return blocks(() -> assertThat(step(search).next()).isNull());
	}

	private SearchStep step(JobSearch search) {
		return Internals.of(this.node).jobs().catalog().searchFolded(SearchCriteria.of(search), null, 50);
	}

	private long rowsSoFar() {
		this.jdbc.execute("select pg_stat_force_next_flush()");
		return this.jdbc.queryForObject("""
				select sum(pg_stat_get_tuples_returned(oid))
				from pg_class
				where relnamespace = cast('workhorse' as regnamespace)""", Long.class);
	}

	// Every job has failed on another node. Half of them are dead letters.
	private void seed(int from, int to) {
		sql("""
				with seeded as (
				  select cast(lpad(to_hex(n), 32, '0') as uuid) as id, n % 2 = 0 as live from generate_series(?, ?) as n
				),
				job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				  select id, 'default', 'work', '1', 0, '{}', now() from seeded
				),
				run as (
				  insert into workhorse.job_run (job_id, queue, type, priority, state, run_at)
				  select id, 'default', 'work', 0, 'scheduled', now() + interval '1 day' from seeded where live
				),
				outcome as (
				  insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				  select id, 'failed', 1, now() from seeded where not live
				)
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				select id, now(), 'attempt-failed', 1, '{"type": "down", "node": "busy"}' from seeded""", from, to);
	}

}
