package dev.workhorse.growth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
	void requestThatLooksForReadyJobsReadsNoOthersWithThePlannerSettingsOfAnApplication() {
		assertFlat("blocks of a count of ready jobs", 500, (size) -> {
			sql("analyze workhorse.job_run");
			sql("set enable_seqscan = on; set enable_bitmapscan = on");
			try {
				Runnable count = () -> this.jdbc.queryForList("select workhorse.count_ready('default', 8)");
				count.run();
				seedJobs("later", size);
				sql("""
						insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
						select id, queue, type, 'scheduled', 0, now() + interval '1 day' from workhorse.job""");
				return blocks(count);
			}
			finally {
				sql("set enable_seqscan = off; set enable_bitmapscan = off");
			}
		});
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
		Jobs jobs = this.node.jobs();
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
