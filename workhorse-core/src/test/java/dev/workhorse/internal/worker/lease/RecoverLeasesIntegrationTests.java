package dev.workhorse.internal.worker.lease;

import java.util.UUID;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code find-expired-leases.sql} and {@code recover-leases.sql}.
 */
class RecoverLeasesIntegrationTests extends AbstractStatementTests {

	@Test
	void onlyExpiredLeasesAreFound() {
		running("lease_until = ?", NOW);
		Lease expired = expired("ahead = false");
		assertThat(findExpired().row("job_id", "worker_alive")).containsExactly(expired.jobId(), false);
	}

	@ParameterizedTest
	@CsvSource({ "1, 0", "0, 1" })
	void lockedRunIsFoundOnlyIfItsNodeIsDead(int aliveUntil, int found) {
		node(NODE, at(aliveUntil));
		expired("ahead = false");
		assertThat(whileLocked("select from workhorse.job_run for update", this::findExpired).count()).isEqualTo(found);
		assertThat(findExpired().value("worker_alive")).isEqualTo(found == 0);
	}

	@Test
	void renewedLeaseAndLockedRunAreLeftAlone() {
		Lease locked = expired("ahead = false");
		assertThat(recover(running("lease_until = ?", NOW)).count()).isZero();
		assertThat(whileLocked("select from workhorse.job_run for key share", () -> recover(locked)).count()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "true, -11, false, 0", "true, -10, false, 1", "false, -11, false, 1", "true, -11, true, 1" })
	void onlyAJobThatHasNotBegunGetsItsAttemptBack(boolean ahead, int stepAt, boolean suspended, int attempts) {
		Lease lease = expired("ahead = ?, suspended = ?", ahead, suspended);
		step(lease.jobId(), at(stepAt));
		step(job(), NOW);
		recover(lease);
		assertThat(run(lease.jobId(), "state, fence, attempt, suspended")).containsExactly("ready", FENCE + 1, attempts,
				suspended);
	}

	@Test
	void lostAttemptIsNotContinued() {
		Lease lease = expired("suspended = true");
		recover(lease);
		assertThat(run(lease.jobId(), "attempt, suspended")).containsExactly(1, false);
	}

	@ParameterizedTest
	@CsvSource({ "0, -11, 2, 0", "0, -10, 1, 0", "1, -11, 1, 1", "1, -10, 0, 1" })
	void deadNodeCountsACrashSinceTheLastStepAndALiveOneHasALingeringHandler(int aliveUntil, int stepAt, int crashes,
			int lingering) {
		node(NODE, at(aliveUntil));
		node(newId(), at(30));
		Lease lease = expired("crashes = 1");
		step(lease.jobId(), at(stepAt));
		recover(lease);
		assertThat(run(lease.jobId(), "crashes")).containsExactly(crashes);
		assertThat(this.database.count("lingering_handler")).isEqualTo(lingering);
	}

	@Test
	void requestToCancelEndsTheJobBeforeANewerOneDoes() {
		UUID parent = job();
		Lease lease = expired("cancel_request = '{}', next_id = ?", newId());
		setJob(lease.jobId(), "parent_id = ?", parent);
		assertThat(recover(lease).value("queue")).isNull();
		assertThat(outcome(lease.jobId(), "state, attempt")).containsExactly("cancelled", 1);
		assertThat(select("select job_id from workhorse.follow_up where kind = 'wake'").column()).contains(parent);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			cancel_request = '{}'              | cancelled
			purge_request = '{}', ahead = true | cancelled
			next_id = gen_random_uuid()        | superseded
			""")
	void historySaysThatTheLeaseExpiredAndThenHowTheJobEnded(String request, String ending) {
		recover(expired(request));
		assertThat(select("select kind from workhorse.job_event order by id").column()).containsExactly("lease-expired",
				ending);
	}

	@ParameterizedTest
	@CsvSource({ "false, 0", "true, 1" })
	void purgeEndsAJobThatHasNotBegun(boolean suspended, int attempts) {
		Lease lease = expired("purge_request = '{}', ahead = true, suspended = ?", suspended);
		recover(lease);
		assertThat(outcome(lease.jobId(), "state, attempt")).containsExactly("cancelled", attempts);
	}

	@ParameterizedTest
	@CsvSource({ "false, -11", "true, -10" })
	void purgeLeavesAJobThatHasBegun(boolean ahead, int stepAt) {
		Lease lease = expired("purge_request = '{}', ahead = ?", ahead);
		step(lease.jobId(), at(stepAt));
		assertThat(recover(lease).column("queue")).containsExactly("q");
	}

	@Test
	void newerJobSupersedesItWithoutTheRetentionOfACancelledOne() {
		node(NODE, at(-1));
		execute("update workhorse.worker set cancelled_retention_ms = '{\"work\": 5000}'");
		Lease superseded = expired("next_id = ?", newId());
		Lease cancelled = expired("cancel_request = '{}'");
		assertThat(recover(superseded, cancelled).column("queue")).containsExactly(null, null);
		assertThat(outcome(superseded.jobId(), "state, keep_until")).containsExactly("superseded", null);
		assertThat(outcome(cancelled.jobId(), "state, keep_until")).containsExactly("cancelled", at(5));
	}

	@Test
	void leasesOfOneNodeAreFoundAndRecoveredEachByItself() {
		node(NODE, at(30));
		Lease locked = expired("attempt = 2");
		Lease free = expired("attempt = 1");
		assertThat(whileLocked("select from workhorse.job_run where attempt = 2 for update", this::findExpired)
			.column("job_id")).containsExactly(free.jobId());
		recover(free);
		assertThat(run(locked.jobId(), "state")).containsExactly("running");
	}

	private Lease expired(String assignments, Object... values) {
		return running("lease_until = '%s', %s".formatted(at(-1), assignments), values);
	}

	private Rows findExpired() {
		return statement("worker/lease/find-expired-leases").run();
	}

	private Rows recover(Lease... leases) {
		return statement("worker/lease/recover-leases").with(leases).run();
	}

}
