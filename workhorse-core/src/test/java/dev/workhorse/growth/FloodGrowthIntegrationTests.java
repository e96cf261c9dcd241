package dev.workhorse.growth;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cost of starting other jobs does not grow with a flood of due or ready jobs.
 */
@Tag(Kind.COST)
class FloodGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit ADA = new Audit("ada", "incident");

	@Test
	void backlogOfDueJobsIsReadOnlyOnceOnTheWayToAnotherQueue() {
		assertFlat("a poll beside due jobs", TestSize.of(2_500, 25_000), (size) -> {
			start((payload, job) -> null);
			seedJobs("work", size);
			// In a random order, a scan of the backlog reads a block for each job.
			sql("""
					insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
					select id, queue, type, 'scheduled', 0, created_at from workhorse.job order by md5(cast(id as text))""");
			poll();
			this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().queue("other").delay(Duration.ofDays(1)));
			sql("update workhorse.job_run set run_at = workhorse.clock() where queue = 'other'");
			long blocks = blocks(this::poll);
			assertThat(count("job_run where queue = 'other' and state = 'ready'")).isOne();
			return blocks;
		});
	}

	// Follows the runbook's advice for stopping a customer with many ready jobs.
	@Test
	void othersPassAPausedCustomerAtOnceIfKeysTakeTurns() {
		assertFlat("a claim behind a paused customer", TestSize.of(1_000, 10_000), (size) -> {
			start((payload, job) -> null);
			sql("truncate workhorse.part_pause, workhorse.queue_override");
			seedJobs("work", size);
			sql("update workhorse.job set concurrency_key = 'acme'");
			sql("""
					insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, concurrency_key)
					select id, queue, type, 'ready', 0, created_at, concurrency_key from workhorse.job""");
			UUID other = this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().concurrencyKey("globex"));
			this.node.jobs().overrideLimits("default", QueueLimits.none().withConcurrencyPerKey(5), ADA);
			this.node.jobs().partPauses().pause(QueuePart.ofKey("default", "acme"), ADA);
			poll();
			long blocks = blocks(() -> this.loops.queue("default").claimAndForget(10));
			assertThat(
					this.jdbc.queryForList("select job_id from workhorse.job_run where state = 'running'", UUID.class))
				.containsExactly(other);
			return blocks;
		});
	}

}
