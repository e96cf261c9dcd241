package dev.workhorse.growth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the blocks of each call that an application makes for one job, key, tag or
 * schedule, with the planner's default settings. Each call is repeated, because
 * PostgreSQL may change to a generic plan at the tenth.
 */
@Tag(Kind.COST)
class WebRequestCostIntegrationTests extends AbstractGrowthTests {

	private static final int MAX_BLOCKS = 1_000;

	private static final int REPEATS = 12;

	// Of the unfinished jobs, a fifth is ready. Of the finished ones, a fifth has failed.
	private static final String SEED = """
			with seeded as (
			  select cast('7' || lpad(to_hex(n), 31, '0') as uuid) as id, n from generate_series(?, ?) as n
			),
			job as (
			  insert into workhorse.job (
			    id, queue, type, payload, priority, options, created_at, tags, concurrency_key,
			    key_hash, key_mode, key_scope, key_preview, key_length
			  )
			  select id, 'default', 'other', to_jsonb(n), 0, '{}', now(), array['seeded', 'case:' || n], 'court-' || n % 997,
			    sha256(int4send(n)), 'dedupe', 'default', '', 1
			  from seeded
			),
			run as (
			  insert into workhorse.job_run (job_id, queue, type, concurrency_key, priority, state, run_at)
			  select id, 'default', 'other', 'court-' || n % 997, 0, case n % 10 when 0 then 'ready' else 'scheduled' end,
			    now() + n % 10 * interval '1 day'
			  from seeded
			  where n % 2 = 0
			),
			schedule as (
			  insert into workhorse.recurring_job (
			    name, type, queue, payload, priority, options, every_s, zone, overlap, catch_up, next_at
			  )
			  select id, 'other', 'default', '1', 0, '{}', 86400, 'UTC', false, false, now() + interval '1 day'
			  from seeded
			  where n % 20 = 0
			)
			insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
			select id, case n % 10 when 1 then 'failed' else 'succeeded' end, 1, now() from seeded where n % 2 = 1""";

	private final Map<String, Long> maxBlocks = new LinkedHashMap<>();

	@BeforeEach
	void startWithDefaultPlans() {
		start(WebRequestCalls::handle);
		sql("reset enable_seqscan; reset enable_bitmapscan; reset plan_cache_mode");
		sql("truncate workhorse.recurring_job");
	}

	@Test
	void callsStayCheapBesideTenTimesTheJobs() {
		int seeded = 0;
		for (int unfinished : List.of(10_000, 100_000)) {
			sql(SEED, seeded + 1, 2 * unfinished);
			seeded = 2 * unfinished;
			sql("vacuum analyze");
			for (int i = 0; i < REPEATS; i++) {
				new WebRequestCalls(this.node, this.database.unique("order"),
						(call, work) -> this.maxBlocks.merge(call + " at " + unfinished, blocks(work), Math::max))
					.makeAll();
			}
		}
		this.maxBlocks.forEach((call, blocks) -> System.out.printf("Blocks of %s: %,d%n", call, blocks));
		assertThat(this.maxBlocks.entrySet()).isNotEmpty()
			.allSatisfy((call) -> assertThat(call.getValue()).isPositive().isLessThan(MAX_BLOCKS));
	}

	// Each lookup reads the new entries that the index has not sorted in yet.
	@Test
	void cancelByTagStaysCheapBeforeAVacuum() {
		sql(SEED, 1, 69_000);
		Jobs jobs = this.node.jobs();
		for (int i = 1; i <= REPEATS; i++) {
			JobSearch search = JobSearch.of(JobFilter.all().tagged("case:" + 2 * i));
			assertThat(blocks(() -> jobs.completeBulk(jobs.prepareBulk(BulkAction.cancel(), search).id(),
					new Audit("ada", "Called off"))))
				.isLessThan(MAX_BLOCKS);
		}
		assertThat(count("job_outcome where state = 'cancelled'")).isEqualTo(REPEATS);
		assertThat(this.jdbc.queryForObject("select gin_clean_pending_list('workhorse.job_tags_idx')", Long.class))
			.as("blocks of new entries")
			.isGreaterThan(100);
	}

}
