package dev.workhorse.growth;

import java.util.function.LongSupplier;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a search by concurrency key needs no lookup for the jobs of others.
 */
@Tag(Kind.COST)
class CustomerCostIntegrationTests extends AbstractGrowthTests {

	private static final int OTHER_JOBS = Integer.getInteger("otherJobs", 100_000);

	@Test
	void sixJobsCostLessThanABlockForTenOtherJobs() {
		start((payload, job) -> null);
		sql("""
				with job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, concurrency_key, created_at)
				  select
				    cast(lpad(to_hex(n), 32, '0') as uuid), 'default', 'work', to_jsonb(n), 0, '{}',
				    case when n % ? = 0 then '42' else '42-' || n % 1000 end, now()
				  from generate_series(1, ?) as n
				  returning *
				)
				insert into workhorse.job_run (job_id, queue, type, priority, concurrency_key, state, run_at)
				select id, queue, type, 0, concurrency_key, 'scheduled', now() + interval '1 day' from job""",
				OTHER_JOBS / 6, OTHER_JOBS + 6);
		Jobs jobs = this.node.jobs();
		JobSearch hers = JobSearch.all().withConcurrencyKey("42");
		Audit audit = new Audit("ada", "closed");
		assertCheap("find", () -> jobs.stream(hers).count());
		assertCheap("cancel",
				() -> jobs.completeBulk(jobs.prepareBulk(BulkAction.cancel(), hers).id(), audit).applied());
		assertCheap("erase", () -> jobs.erase(hers, audit).applied());
	}

	private void assertCheap(String call, LongSupplier reachedJobs) {
		long start = System.nanoTime();
		long blocks = blocks(() -> assertThat(reachedJobs.getAsLong()).isEqualTo(6));
		System.out.printf("%s: %d blocks, %d ms%n", call, blocks, (System.nanoTime() - start) / 1_000_000);
		assertThat(blocks).as("blocks to %s", call).isPositive().isLessThan(OTHER_JOBS / 10);
	}

}
