package dev.workhorse.growth;

import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;

import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the worker's loops with plans that were made while the tables were empty.
 */
@Tag(Kind.COST)
class PollGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "routine");

	@Test
	void cancellingChildrenAndWakingSuccessorsDoNotReadOtherJobs() {
		assertFlatAfterPlanning("cancelling children", () -> {
			InvokeOptions key = InvokeOptions.latest(UUID.randomUUID().toString());
			UUID parent = this.node.conductor().invoke("work", "first", key);
			assertThat(this.node.run(parent)).isPresent();
			this.node.conductor().invoke("work", "second", key);
			this.node.jobs().cancel(parent, AUDIT);
			sql("insert into workhorse.follow_up (job_id, kind) values (?, 'cancel-children')", parent);
			long blocks = blocks(this::poll);
			assertThat(count("follow_up")).isZero();
			assertThat(count("job_run where type = 'child'")).isZero();
			return blocks;
		});
	}

	@Test
	void startingARecurringJobDoesNotReadOtherJobs() {
		assertFlatAfterPlanning("starting a recurring job", () -> {
			this.node.recurringJobs().put("report", "work", "", Recurrence.cron("0 0 7 1 * *"));
			sql("update workhorse.recurring_job set next_at = now()");
			long blocks = blocks(this.loops::fireSchedules);
			assertThat(count("recurring_job where next_at > now()")).isOne();
			return blocks;
		});
	}

	private void assertFlatAfterPlanning(String measure, LongSupplier cost) {
		assertFlat(measure, TestSize.of(1_000, 10_000), (size) -> {
			start((payload, job) -> {
				job.invokeChild("child", "child", "", ChildOptions.defaults().cancelWithParent());
				job.sleep("pause", Duration.ofHours(1));
				return null;
			});
			sql("vacuum analyze workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.follow_up");
			// The driver keeps a plan from its fifth use.
			for (int i = 0; i < 5; i++) {
				assertThat(cost.getAsLong()).isPositive();
			}
			seedJobs("later", size);
			sql("""
					insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
					select id, queue, type, 'scheduled', 0, now() + interval '1 day'
					from workhorse.job
					where type = 'later'
					order by md5(cast(id as text))""");
			return cost.getAsLong();
		});
	}

}
