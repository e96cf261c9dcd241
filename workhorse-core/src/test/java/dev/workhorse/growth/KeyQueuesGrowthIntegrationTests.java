package dev.workhorse.growth;

import java.util.List;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.shares.KeyQueues;
import dev.workhorse.internal.operations.shares.KeyQueues.KeyQueue;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds where to pause a key beside up to 100,000 jobs, with the planner's default
 * settings, which the application's pool has.
 */
@Tag(Kind.COST)
class KeyQueuesGrowthIntegrationTests extends AbstractGrowthTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void oldJobsAreFoundWithoutReadingTheBacklog(boolean analyzed) {
		assertFlat("queues of a key", 10_000, (size) -> {
			start((payload, job) -> null);
			seedBacklog(size);
			if (analyzed) {
				sql("analyze workhorse.job, workhorse.job_run");
			}
			sql("reset enable_seqscan; reset enable_bitmapscan; reset plan_cache_mode");
			KeyQueues queues = Internals.of(this.node).reports().keyQueues();
			return blocks(() -> assertThat(queues.list().items())
				.containsExactly(new KeyQueue("default", List.of("keyless")), new KeyQueue("rare", List.of())));
		});
	}

	private void seedBacklog(int size) {
		seedJobs("work", size);
		sql("""
				update workhorse.job
				set queue = case payload when '1' then 'rare' else queue end,
				  type = case payload when '2' then 'keyless' else type end,
				  concurrency_key = case payload when '1' then 'acme' when '2' then null else 'globex' end""");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, concurrency_key, priority, run_at, state, attempt, fence)
				select id, queue, type, concurrency_key, 0, created_at, 'ready', 0, 0 from workhorse.job""");
		sql("vacuum workhorse.job");
	}

}
