package dev.workhorse.internal.worker.recording;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code release-unbegun.sql}.
 */
class ReleaseUnbegunIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@CsvSource({ "false, 0", "true, 1" })
	void jobKeepsItsPositionAndTheClaimCountsAsNoAttempt(boolean suspended, int attempts) {
		Lease lease = running("run_at = ?, suspended = ?", at(-100), suspended);
		release(lease);
		assertThat(run(lease.jobId(), "state, run_at, attempt, suspended")).containsExactly("ready", at(-100), attempts,
				suspended);
	}

	@Test
	void requestsPassToTheCaller() {
		Lease lease = running("cancel_request = '1', purge_request = '2'");
		assertThat(release(lease).row("cancel_request", "purge_request")).containsExactly("1", "2");
		assertThat(run(lease.jobId(), "cancel_request, purge_request")).containsOnlyNulls();
	}

	@Test
	void historyLeavesOutTheReleaseOfAJobThatIsToBeCancelled() {
		Lease plain = running();
		release(plain, running("cancel_request = '{}'"));
		assertThat(select("select job_id, kind from workhorse.job_event").row()).containsExactly(plain.jobId(),
				"attempt-released");
	}

	@Test
	void lockedJobIsSkippedOnlyIfItIsToBeCancelledOrPurged() {
		Lease plain = running();
		Lease[] leases = { plain, running("cancel_request = '{}'"), running("purge_request = '{}'") };
		assertThat(whileLocked("select from workhorse.job for key share", () -> release(leases)).column("job_id"))
			.containsExactly(plain.jobId());
	}

	@Test
	void lockedRunIsSkipped() {
		Lease lease = running();
		assertThat(whileLocked("select from workhorse.job_run for update", () -> release(lease)).count()).isZero();
	}

	private Rows release(Lease... leases) {
		return statement("worker/recording/release-unbegun").with(leases).run();
	}

}
