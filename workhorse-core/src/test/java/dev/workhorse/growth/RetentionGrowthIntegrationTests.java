package dev.workhorse.growth;

import dev.workhorse.internal.maintenance.Maintenance.Removed;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class RetentionGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void cleanUpDoesNotReadAllKeptJobsAgain() {
		assertFlat("blocks for a clean-up among kept jobs", TestSize.of(2_000, 10_000), (size) -> {
			seedKeptJobs(size);
			return blocks(() -> assertThat(maintain()).isEqualTo(new Removed(0, 0)));
		});
	}

	@Test
	void keptJobsDelayNeitherExpiredKeysNorNewerJobs() {
		seedKeptJobs(3_500);
		sql("update workhorse.job set key_expires_at = now() where payload = '3000'");
		this.node.run(this.node.queue().enqueue("work", ""));
		sql("update workhorse.job_outcome set finished_at = now() - interval '2 days' where started_at is not null");
		assertThat(maintain()).isEqualTo(new Removed(1, 2));
	}

	@Test
	void everyKeptJobIsRevisitedInTurn() {
		seedKeptJobs(2_500);
		sql("update workhorse.job set key_hash = null where payload in ('1', '1000', '1001', '2500')");
		assertThat(maintain().jobs() + maintain().jobs() + maintain().jobs()).isEqualTo(4);
		sql("update workhorse.job set key_hash = null");
		assertThat(maintain().jobs() + maintain().jobs()).isEqualTo(2_496);
	}

	@Test
	void jobsWithoutRelativesCostNoLookupForAnErasure() {
		seedKeptJobs(1_000);
		String ids = "array(select id from workhorse.job order by id)";
		long listing = blocks(() -> sql("do $$ begin perform " + ids + "; end $$"));
		assertThat(blocks(() -> sql(
				"do $$ begin perform workhorse.pass_on_origins(workhorse.remember_keys(" + ids + ")); end $$")))
			.isLessThan(listing + 200);
	}

	private void seedKeptJobs(int count) {
		start((payload, job) -> null);
		seedJobs("kept", count);
		sql("""
				update workhorse.job
				set key_hash = sha256(uuid_send(id)), key_mode = 'idempotency', key_scope = 'orders',
				  key_expires_at = now() + interval '30 days'""");
		// Results are stored in batches, whose jobs finish at the same time.
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				select id, 'succeeded', 1, date_bin('300 ms', created_at, now()) from workhorse.job""");
		assertThat(maintain().jobs()).isZero();
	}

}
