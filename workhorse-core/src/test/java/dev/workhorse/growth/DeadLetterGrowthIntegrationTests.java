package dev.workhorse.growth;

import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Open dead letters stay, so nothing may cost more as they pile up.
 */
@Tag(Kind.COST)
class DeadLetterGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void cleanUpFindsClosedDeadLettersWithoutReadingTheOpenOnes() {
		assertFlat("blocks for a clean-up among open dead letters", 3_000, (size) -> {
			seedOpenLetters(size);
			maintain();
			sql("""
					with dismissed as (
					  update workhorse.job_outcome set dismissed = true
					  where job_id in (select id from workhorse.job where cast(payload as integer) % ? = 0)
					  returning job_id, finished_at
					)
					insert into workhorse.job_event (job_id, at, kind)
					select job_id, finished_at, 'dismissed' from dismissed""", size / 10);
			return blocks(() -> assertThat(maintainAfterRestart().jobs()).isEqualTo(10));
		});
	}

	@Test
	void oldestAndLatestRedrivenOnesAreFoundAlthoughEachCleanUpFollowsARestart() {
		seedOpenLetters(3_500);
		maintainAfterRestart();
		maintainAfterRestart();
		sql("""
				insert into workhorse.job_event (job_id, at, kind, details)
				select id, now(), 'redriven', jsonb_build_object('as', gen_random_uuid())
				from workhorse.job where payload in ('1', '3500')""");
		maintainAfterRestart();
		assertThat(count("job_outcome where closed_at is not null")).isOne();
		maintainAfterRestart();
		assertThat(count("job_outcome where closed_at is not null")).isEqualTo(2);
	}

	@Test
	void pageReadsOnlyTheLatestDeadLetters() {
		assertFlat("blocks for the page's views of open dead letters", 12_000, (size) -> {
			seedOpenLetters(size);
			sql("vacuum analyze workhorse.job, workhorse.job_outcome");
			OperatorJobs jobs = Internals.of(this.node).jobs();
			return blocks(() -> {
				assertThat(jobs.deadLetters(DeadLetterFilter.all(), null, 50).items()).hasSize(50);
				assertThat(jobs.deadLettersByError(DeadLetterFilter.all()).items()).hasSize(1);
				assertThat(jobs.deadLetterGroups(DeadLetterFilter.all())).hasSize(1);
				assertThat(jobs.countFinished()).isNotEmpty();
				assertThat(jobs.issues().items()).isNotEmpty();
			});
		});
	}

	private Maintenance.Removed maintainAfterRestart() {
		return new Maintenance(this.counter.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
	}

	private void seedOpenLetters(int count) {
		start((payload, job) -> null);
		seedJobs("work", count);
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select id, 'failed', 1, created_at - interval '100 days', '{"type": "Down"}' from workhorse.job""");
	}

}
