package dev.workhorse.internal.worker.recording;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code record-results.sql} and its fast form, {@code record-successes.sql}.
 */
class RecordResultsIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@CsvSource({ "succeeded, succeeded, 1", "failed, cancelled, 2", "retried, cancelled, 2", "released, cancelled, 2" })
	void requestToCancelWinsUnlessTheAttemptSucceeded(String given, String ending, int keptSeconds) {
		Lease lease = running("cancel_request = '{\"by\": \"ada\"}', next_id = ?", newId());
		assertThat(record(lease, given).value("ending")).isEqualTo(ending);
		assertThat(outcome(lease.jobId(), "keep_until, error ->> 'by'")).containsExactly(at(keptSeconds),
				(keptSeconds == 2) ? "ada" : null);
	}

	@ParameterizedTest
	@CsvSource({ "succeeded, succeeded", "failed, superseded", "retried, superseded", "released, released" })
	void newerJobSupersedesOnlyOneThatFailed(String given, String ending) {
		assertThat(record(running("next_id = ?", newId()), given).value("ending")).isEqualTo(ending);
	}

	@Test
	void supersededJobDoesNotGetTheRetentionOfAFailedOne() {
		Lease lease = running("next_id = ?", newId());
		record(lease, "failed");
		assertThat(outcome(lease.jobId(), "state, keep_until")).containsExactly("superseded", null);
	}

	@Test
	void releasedJobKeepsItsPositionAndItsHistoryNamesTheClaimedAttempt() {
		Lease lease = running("run_at = ?, attempt = 2", at(-100));
		record(lease, "released");
		assertThat(run(lease.jobId(), "state, run_at, attempt")).containsExactly("ready", at(-100), 1);
		assertThat(select("select kind, attempt from workhorse.job_event").row()).containsExactly("attempt-released",
				2);
	}

	@Test
	void retriedJobWaitsForItsDelay() {
		Lease lease = running("run_at = ?", at(-100));
		record(lease, "retried");
		assertThat(run(lease.jobId(), "state, run_at")).containsExactly("scheduled", at(5));
		assertThat(select("select kind, attempt from workhorse.job_event").row()).containsExactly("attempt-failed", 1);
	}

	@Test
	void jobIsFollowedByTheOneBehindItOrByItsFailureJob() {
		assertThat(record(running(), "failed").value("followed")).isEqualTo(false);
		assertThat(record(running("next_id = ?", newId()), "succeeded").value("followed")).isEqualTo(true);
		execute("""
				insert into workhorse.failure_handler (type, failure_type, options, declared_at)
				values ('work', 'undo', '{}', ?)""", NOW);
		assertThat(record(running(), "failed").value("followed")).isEqualTo(true);
		assertThat(record(running(), "succeeded").value("followed")).isEqualTo(false);
		assertThat(record(running("cancel_request = '{}'"), "failed").value("followed")).isEqualTo(false);
	}

	@ParameterizedTest
	@CsvSource({ "true, retried, true", "true, released, false", "false, retried, false" })
	void onlyTheRetryOfAWatchedJobWakesThePromoter(boolean watched, String ending, boolean followed) {
		assertThat(record(running("watched = ?", watched), ending).value("followed")).isEqualTo(followed);
	}

	@Test
	void fastFormTellsWhoWaits() {
		assertThat(call("record-successes", running("next_id = ?", newId())).run().row("followed", "watched"))
			.containsExactly(true, false);
		assertThat(call("record-successes", running("watched = true")).run().row("followed", "watched"))
			.containsExactly(false, true);
	}

	@ParameterizedTest
	@ValueSource(strings = { "record-results", "record-successes" })
	void lockedRunAndLostLeasesAreSkipped(String statement) {
		Call locked = call(statement, running());
		assertThat(whileLocked("select from workhorse.job_run for key share", locked::run).count()).isZero();
		assertThat(call(statement, takenOver()).run().count()).isZero();
		assertThat(call(statement, putBack()).run().count()).isZero();
	}

	@Test
	void eachAttemptOfABatchEndsInItsOwnWay() {
		UUID other = running().jobId();
		Lease[] batch = { running(), running(), running() };
		Rows recorded = statement("worker/recording/record-results").with(batch)
			.with("attempts", List.of(1, 1, 1))
			.with("ends", List.of("failed", "retried", "released"))
			.with("delays_ms", List.of(0, 5_000, 0))
			.run();
		assertThat(recorded.column("ending")).containsExactlyInAnyOrder("failed", "retried", "released");
		assertThat(select("select state from workhorse.job_run order by job_id").column()).containsExactly("running",
				"scheduled", "ready");
		assertThat(run(other, "worker")).containsExactly(NODE);
	}

	private Rows record(Lease lease, String ending) {
		return call("record-results", lease).with("ends", List.of(ending)).run();
	}

	private Call call(String statement, Lease lease) {
		return statement("worker/recording/" + statement).with(lease)
			.with("attempts", List.of(1))
			.with("ends", List.of("succeeded"))
			.with("delays_ms", List.of(5_000))
			.with("retentions_ms", List.of(1_000))
			.with("cancelled_retentions_ms", List.of(2_000));
	}

}
