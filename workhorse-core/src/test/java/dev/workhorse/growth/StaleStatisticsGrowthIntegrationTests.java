package dev.workhorse.growth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fills partial indexes that were empty at the last analyze. The planner still takes them
 * for empty, so it reads all of one if a lookup by id implies its condition.
 */
@Tag(Kind.COST)
class StaleStatisticsGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "routine");

	@Test
	void lookupsByIdReadNoWholePartialIndex() {
		Map<String, Long> small = measure(500);
		reset();
		Map<String, Long> large = measure(5_000);
		System.out.printf("Growth of blocks: %s and %s%n", small, large);
		assertThat(large).allSatisfy((operation, blocks) -> assertThat(blocks).as(operation)
			.isPositive()
			.isLessThanOrEqualTo(small.get(operation) * 3 / 2));
	}

	@Test
	void listsThatWerePlannedForFewJobsReadNoOthers() {
		assertFlat("blocks of the lists of failed and live jobs", 2_000, (size) -> {
			start((payload, job) -> {
				throw new IllegalStateException("The provider is down");
			});
			this.node.run(this.node.queue().enqueue("work", ""));
			this.node.queue().enqueue("work", "");
			sql("vacuum analyze workhorse.job, workhorse.job_run, workhorse.job_outcome");
			sql("set enable_seqscan = on; set enable_bitmapscan = on");
			try {
				OperatorJobs jobs = Internals.of(this.node).jobs();
				Runnable lists = () -> {
					assertThat(jobs.deadLetters(DeadLetterFilter.all(), null, 10).items()).hasSize(1);
					assertThat(jobs.list(JobFilter.all().in(JobState.READY), null, 10).items()).hasSize(1);
				};
				// The driver keeps a statement, and its plan, from the fifth call on.
				IntStream.range(0, 6).forEach((call) -> lists.run());
				seedJobs("other", size);
				return blocks(lists);
			}
			finally {
				sql("set enable_seqscan = off; set enable_bitmapscan = off");
			}
		});
	}

	@Test
	void filteredListsOfTablesThatWereAnalyzedEmptyReadEachJobOnce() {
		start((payload, job) -> payload);
		seedFailedAndScheduledJobs(100);
		sql("delete from workhorse.job_run; delete from workhorse.job_outcome; delete from workhorse.job");
		sql("analyze workhorse.job, workhorse.job_run, workhorse.job_outcome");
		seedFailedAndScheduledJobs(1_000);
		OperatorJobs jobs = Internals.of(this.node).jobs();
		sql("set enable_seqscan = on; set enable_bitmapscan = on; set plan_cache_mode = auto");
		try {
			assertThat(blocks(() -> jobs.deadLetters(DeadLetterFilter.all().ofType("later"), null, 10)))
				.isLessThan(10 * 1_000);
			assertThat(blocks(() -> jobs.list(JobFilter.all().in(JobState.SCHEDULED).ofType("broken"), null, 10)))
				.isLessThan(10 * 1_000);
		}
		finally {
			sql("set enable_seqscan = off; set enable_bitmapscan = off; set plan_cache_mode = force_generic_plan");
		}
	}

	// An analyze sees no events while the transaction that emits them is open.
	@ParameterizedTest
	@NullSource
	@ValueSource(strings = "acme")
	void dispatchReadsNoBacklogOfEventsThatWasAnalyzedEmpty(String key) {
		String seed = """
				insert into workhorse.event (id, name, payload, emitted_at, concurrency_key)
				select gen_random_uuid(), 'paid', to_jsonb(n), clock_timestamp(), ? from generate_series(1, ?) as n""";
		assertFlat("blocks of a dispatch", 1_000, (size) -> {
			start((payload, job) -> payload);
			sql(seed, key, 100);
			sql("delete from workhorse.event");
			sql("analyze workhorse.event");
			sql(seed, key, size);
			this.loops.step(EventDispatcher.class);
			long blocks = blocks(() -> this.loops.step(EventDispatcher.class));
			assertThat(count("event where dispatched_at is not null")).isEqualTo(40);
			return blocks;
		});
	}

	private void seedFailedAndScheduledJobs(int each) {
		seedJobs("broken", each);
		seedJobs("later", each);
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select id, 'failed', 1, created_at, '{"type": "Down"}' from workhorse.job where type = 'broken'""");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
				select id, queue, type, 'scheduled', 0, now() + interval '1 day' from workhorse.job where type = 'later'""");
	}

	private Map<String, Long> measure(int size) {
		start((payload, job) -> {
			if (payload.equals("parent")) {
				job.invokeChild("child", "work", "", ChildOptions.defaults().cancelWithParent());
				job.awaitChild("child", String.class);
			}
			throw new IllegalStateException("The provider is down");
		});
		analyzePlainJobs();
		fillPartialIndexes(size);
		UUID child = failChildAndParent();
		OperatorJobs jobs = Internals.of(this.node).jobs();
		UUID single = this.node.queue().enqueue("work", "");
		JobSearch other = JobSearch.all().among(List.of(this.node.queue().enqueue("work", "")));
		UUID bulk = jobs.prepareBulk(BulkAction.cancel(), other).id();
		Map<String, Long> blocks = new LinkedHashMap<>();
		blocks.put("groups", blocks(() -> assertThat(jobs.deadLetterGroups(DeadLetterFilter.all())).isNotEmpty()));
		for (String function : List.of("successor", "stand_in", "is_abandoned", "blocks_parent")) {
			blocks.put(function, blocks(() -> this.jdbc.queryForList("select workhorse." + function + "(?)", child)));
		}
		blocks.put("cancel", blocks(() -> jobs.cancel(single, AUDIT)));
		blocks.put("bulk cancel", blocks(() -> assertThat(jobs.completeBulk(bulk, AUDIT).applied()).isOne()));
		return blocks;
	}

	private UUID failChildAndParent() {
		UUID parent = this.node.queue().enqueue("work", "parent");
		assertThat(this.node.run(parent)).isPresent();
		UUID child = this.jdbc.queryForObject("select id from workhorse.job where parent_id = ?", UUID.class, parent);
		assertThat(this.node.run(child)).isPresent();
		poll();
		assertThat(this.node.run(parent)).isPresent();
		return child;
	}

	private void analyzePlainJobs() {
		seedJobs("plain", 2_000);
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
				select id, queue, type, 'scheduled', 0, created_at + interval '9 days' from workhorse.job""");
		sql("insert into workhorse.job_event (job_id, at, kind) select id, created_at, 'run-now' from workhorse.job");
		sql("analyze workhorse.job, workhorse.job_run, workhorse.job_event");
	}

	private void fillPartialIndexes(int size) {
		seedJobs("related", size);
		sql("""
				update workhorse.job
				set newer_id = gen_random_uuid(), parent_id = gen_random_uuid(), child_name = 'child', depth = 1
				where type = 'related'""");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, after_id)
				select id, queue, type, 'waiting', 0, created_at, id from workhorse.job where type = 'related'""");
		sql("""
				insert into workhorse.job_event (job_id, at, kind)
				select gen_random_uuid(), now(), 'purged' from generate_series(1, ?)""", size);
	}

}
