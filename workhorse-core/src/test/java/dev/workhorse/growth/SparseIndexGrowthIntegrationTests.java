package dev.workhorse.growth;

import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the bulk actions use the indexes that hold only a few rows.
 */
@Tag(Kind.COST)
class SparseIndexGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void cancellingTheJobsOfManyKeysLooksUpEachKey() {
		assertFlat("blocks for selecting the first job of a key", 100, (size) -> {
			start((payload, job) -> null);
			seedJobs("keyed", size);
			sql("""
					insert into workhorse.job_run (job_id, queue, type, priority, state, run_at, concurrency_key)
					select id, queue, type, priority, 'ready', created_at, cast(payload as text) from workhorse.job""");
			long blocks = blocks(
					() -> assertThat(this.node.jobs().prepareBulk(BulkAction.cancel(), JobSearch.all()).total())
						.isEqualTo(size));
			return blocks / size;
		});
	}

	@Test
	void selectingDeadLettersReadsNoSucceededJobs() {
		assertFlat("blocks for selecting dead letters among succeeded jobs", 5_000, (size) -> {
			start((payload, job) -> {
				throw new IllegalStateException("down");
			});
			this.node.run(this.node.queue().enqueue("work", ""));
			seedJobs("done", size);
			// A selection reads only the ids from before its start.
			sql("update workhorse.job set id = cast(lpad(cast(payload as text), 32, '0') as uuid) where type = 'done'");
			sql("""
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
					select id, 'succeeded', 1, now() from workhorse.job where type = 'done'""");
			sql("analyze workhorse.job_outcome");
			return blocks(() -> assertThat(this.node.jobs().prepareBulk(BulkAction.retry(), JobSearch.all()).total())
				.isOne());
		});
	}

}
