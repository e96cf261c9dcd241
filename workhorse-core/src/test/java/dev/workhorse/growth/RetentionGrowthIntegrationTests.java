package dev.workhorse.growth;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.Maintenance.Removed;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
	void restartDoesNotReadAllKeptJobsAgain() {
		assertFlat("blocks for the first clean-up after a restart", TestSize.of(2_000, 10_000), (size) -> {
			seedKeptJobs(size);
			return blocks(() -> assertThat(maintainAfterRestart()).isZero());
		});
	}

	@Test
	void everyKeptJobIsRevisitedAlthoughEachCleanUpFollowsARestart() {
		seedKeptJobs(2_500);
		for (String payloads : List.of("'1', '1000', '1001', '2500'", "'2', '999', '1002', '2499'")) {
			sql("update workhorse.job set key_hash = null where payload in (%s)".formatted(payloads));
			assertThat(maintainAfterRestart() + maintainAfterRestart() + maintainAfterRestart()).isEqualTo(4);
		}
	}

	@Test
	void nodesTakeTurnsAtRevisitingTheKeptJobs() {
		seedKeptJobs(5_500);
		Maintenance other = new Maintenance(this.counter.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
		other.run();
		sql("update workhorse.job set key_hash = null where payload = '5400'");
		assertThat(maintain().jobs() + other.run().jobs() + maintain().jobs() + other.run().jobs()).isOne();
	}

	@Test
	void everyOrphanedSignalGoesAlthoughEachCleanUpFollowsARestart() {
		seedFinishedJobs(1_200);
		sql("""
				insert into workhorse.event (id, name, payload, job_id, emitted_at, dispatched_at)
				select gen_random_uuid(), 'workhorse.signal/go', '1', id, now(), now() from workhorse.job""");
		sql("update workhorse.event set job_id = 'ffffffff-ffff-ffff-ffff-ffffffffffff' where ctid = '(0,1)'");
		maintainAfterRestart();
		assertThat(count("event")).isEqualTo(1_200);
		maintainAfterRestart();
		assertThat(count("event")).isEqualTo(1_199);
	}

	@Test
	void restartRemovesTheJobsThatHaveBecomeDueMeanwhile() {
		seedKeptJobs(3_500);
		this.node.run(this.node.queue().enqueue("work", ""));
		sql("update workhorse.job_outcome set finished_at = now() - interval '2 days' where started_at is not null");
		assertThat(maintainAfterRestart()).isOne();
	}

	@Test
	void changedRetentionVisitsAllJobsAndRemovesNoneEarly() {
		seedKeptJobs(3_500);
		sql("update workhorse.job set key_hash = null where payload = '3400'");
		assertThat(maintainAfterRestart(Duration.ofDays(4))).isZero();
		assertThat(maintainAfterRestart(Duration.ofDays(2))).isOne();
	}

	// The job ends before the position, as it does after the clock was set back.
	@Test
	void jobBehindTheStoredPositionGoesWithinOneRound() {
		seedKeptJobs(2_500);
		this.node.run(this.node.queue().enqueue("work", ""));
		sql("update workhorse.job_outcome set finished_at = now() - interval '9 days' where started_at is not null");
		assertThat(maintainAfterRestart() + maintainAfterRestart() + maintainAfterRestart()).isOne();
	}

	@Test
	void positionsGoOnceNoNodeStoresThem() {
		seedKeptJobs(3_500);
		maintainAfterRestart(Duration.ofDays(4));
		maintain();
		sql("update workhorse.shared_look set begun_at = begun_at - interval '1 hour'");
		maintain();
		assertThat(count("shared_look")).isZero();
		sql("update workhorse.job set key_hash = null where payload = '3400'");
		assertThat(maintainAfterRestart()).isOne();
	}

	@Test
	void smallStoreWritesNoPosition() {
		seedKeptJobs(900);
		assertThat(count("shared_look")).isZero();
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
	void everyKeptJobIsRevisitedRoundRobin() {
		seedKeptJobs(2_500);
		sql("update workhorse.job set key_hash = null where payload in ('1', '1000', '1001', '2500')");
		assertThat(maintain().jobs() + maintain().jobs() + maintain().jobs()).isEqualTo(4);
		sql("update workhorse.job set key_hash = null");
		assertThat(maintain().jobs() + maintain().jobs()).isEqualTo(2_496);
	}

	@Test
	void revisitsStartOverOnceNoJobIsDue() {
		seedKeptJobs(2_500);
		sql("update workhorse.job_outcome set finished_at = finished_at + interval '100 years'");
		assertThat(maintain().jobs()).isZero();
		sql("update workhorse.job set key_hash = null where payload = '1'");
		sql("update workhorse.job_outcome set finished_at = finished_at - interval '200 years'");
		assertThat(maintain().jobs()).isOne();
	}

	@Test
	void jobThatGoesWhenItsKeyExpiresIsNotUpdated() {
		seedFinishedJobs(1_500);
		sql("update workhorse.job set key_expires_at = now()");
		long updates = updatedRows();
		assertThat(maintain()).isEqualTo(new Removed(1_500, 1_500));
		assertThat(updatedRows() - updates).isZero();
	}

	@Test
	void jobThatStayedForItsKeyIsNotUpdatedEither() {
		seedKeptJobs(3_500);
		sql("update workhorse.job set key_expires_at = now() where payload > '3400'");
		long updates = updatedRows();
		assertThat(maintain()).isEqualTo(new Removed(100, 100));
		assertThat(updatedRows() - updates).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "pass_on_origins", "remember_keys", "bridge_successors" })
	void jobsWithoutRelativesCostNoLookupEvenIfOthersHaveThem(String function) {
		seedKeptJobs(1_000);
		seedJobs("other", 2);
		sql("update workhorse.job set newer_id = id where type = 'other' and payload = '1'");
		sql("""
				update workhorse.job
				set redrive_of = gen_random_uuid(), redrive_request = uuid_send(id)
				where type = 'other' and payload = '2'""");
		String ids = "array(select id from workhorse.job where type = 'kept' order by id)";
		long listing = blocks(() -> sql("do $$ begin perform " + ids + "; end $$"));
		assertThat(blocks(() -> sql("do $$ begin perform workhorse." + function + "(" + ids + "); end $$")))
			.isLessThan(listing + 100);
	}

	@Test
	void redrivesAreReadOnlyUpToTheNumberOfJobsAndNoneIsMissed() {
		assertFlat("blocks for finding a redrive among others", 500, (size) -> {
			start((payload, job) -> null);
			seedJobs("redrive", size);
			sql("update workhorse.job set redrive_of = gen_random_uuid(), redrive_request = uuid_send(id)");
			UUID last = this.jdbc.queryForObject("select id from workhorse.job order by id desc limit 1", UUID.class);
			return blocks(() -> assertThat(
					this.jdbc.queryForList("select unnest(workhorse.with_relatives(array[?]))", UUID.class, last))
				.containsExactly(last));
		});
	}

	private long maintainAfterRestart() {
		return maintainAfterRestart(Duration.ofDays(1));
	}

	private long maintainAfterRestart(Duration retention) {
		Duration day = Duration.ofDays(1);
		// Lets a shorter time apply at once.
		sql("delete from workhorse.declaration");
		return new Maintenance(this.counter.dataSource(), "workhorse",
				new RetentionSettings(retention, day, day, day, day))
			.run()
			.jobs();
	}

	private long updatedRows() {
		this.jdbc.execute("select pg_stat_force_next_flush()");
		return this.jdbc.queryForObject("""
				select sum(n_tup_upd) from pg_stat_user_tables
				where schemaname = 'workhorse' and relname in ('job', 'job_outcome')""", Long.class);
	}

	private void seedKeptJobs(int count) {
		seedFinishedJobs(count);
		assertThat(maintain().jobs()).isZero();
	}

	private void seedFinishedJobs(int count) {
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
	}

}
