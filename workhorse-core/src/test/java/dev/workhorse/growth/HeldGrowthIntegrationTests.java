package dev.workhorse.growth;

import dev.workhorse.operations.Issue;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finding held jobs does not read the jobs that wait, or those that were held long ago.
 */
@Tag(Kind.COST)
class HeldGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void issueCostsTheSameHoweverManyJobsWait() {
		assertFlat("blocks of the issues", TestSize.of(2_000, 200_000), (size) -> {
			start((payload, job) -> payload);
			seedJobs("work", size);
			sql("""
					insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, attempt, fence, suspended)
					select id, queue, type, 'waiting', 0, now() + interval '1 day', 1, 1, true from workhorse.job""");
			sql("""
					insert into workhorse.job_event (job_id, at, kind, attempt, details)
					select
					  id, case when payload = '1' then now() else created_at end, 'postponed', 1,
					  jsonb_build_object(
					    'times', 1, 'since', created_at, 'held', '{"reason": "new-step", "step": "a", "wait": "b"}'::jsonb
					  )
					from workhorse.job""");
			sql("""
					update workhorse.job_run set state = 'scheduled', attempt = 0, suspended = false
					where job_id = (select id from workhorse.job where payload = '1')""");
			this.node.jobs().issues();
			return blocks(() -> assertThat(this.node.jobs().issues().items()).extracting(Issue::summary)
				.contains("1 × work is held"));
		});
	}

}
