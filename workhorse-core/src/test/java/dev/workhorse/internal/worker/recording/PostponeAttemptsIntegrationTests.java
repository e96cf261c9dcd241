package dev.workhorse.internal.worker.recording;

import java.util.List;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code postpone-attempts.sql}.
 */
class PostponeAttemptsIntegrationTests extends AbstractStatementTests {

	@Test
	void newerJobBehindItDeclinesThePostponement() {
		Lease lease = running("next_id = ?", newId());
		assertThat(postpone(lease, 5_000).row("postponed", "exhausted")).containsExactly(false, false);
		assertThat(run(lease.jobId(), "state, attempt")).containsExactly("running", 1);
	}

	@Test
	void requestToCancelDeclinesThePostponement() {
		assertThat(postpone(running("cancel_request = '{}'"), 5_000).row("postponed", "exhausted"))
			.containsExactly(false, false);
	}

	@ParameterizedTest
	@CsvSource({ "-59, true", "-60, false" })
	void jobIsPostponedForNoLongerThanTheMaximum(int since, boolean postponed) {
		assertThat(postpone(postponedBefore(1, since), 0).row("postponed", "exhausted")).containsExactly(postponed,
				!postponed);
	}

	@ParameterizedTest
	@CsvSource({ "-4, true", "-6, false" })
	void onlyAStepSinceTheLastPostponementRestartsTheMaximum(int storedAt, boolean postponed) {
		Lease lease = postponedBefore(1, -60);
		step(lease.jobId(), at(storedAt));
		step(job(), NOW);
		assertThat(postpone(lease, 0).value("postponed")).isEqualTo(postponed);
	}

	@Test
	void retryByAnOperatorRestartsTheCount() {
		Lease lease = postponedBefore(20, -60);
		history(lease.jobId(), "retried", 0, null);
		postponedBefore(5, -60);
		assertThat(select("select from workhorse.postponement(?)", lease.jobId()).count()).isZero();
		assertThat(postpone(lease, 0).value("postponed")).isEqualTo(true);
		assertThat(select("select times, since from workhorse.postponement(?)", lease.jobId()).row()).containsExactly(1,
				NOW);
	}

	@ParameterizedTest
	@CsvSource({ "9, 0, 0, ready", "10, 0, 1, scheduled", "10, 5000, 5, scheduled" })
	void jobWaitsAtLeastASecondAfterTenPostponements(int times, int delayMillis, int due, String state) {
		Lease lease = postponedBefore(times, -10);
		postpone(lease, delayMillis);
		assertThat(run(lease.jobId(), "state, run_at, attempt")).containsExactly(state, at(due), 0);
	}

	@Test
	void postponementReplacesOnlyItsOwnEntryInTheHistory() {
		Lease lease = postponedBefore(3, -10);
		history(lease.jobId(), "attempt-failed", 1, null);
		postpone(lease, 0);
		assertThat(select("select kind from workhorse.job_event order by id").column())
			.containsExactly("attempt-failed", "postponed");
		assertThat(select("select times, since from workhorse.postponement(?)", lease.jobId()).row()).containsExactly(4,
				at(-10));
	}

	@Test
	void lockedRunAndLostLeasesAreSkipped() {
		Lease lease = running();
		assertThat(whileLocked("select from workhorse.job_run for key share", () -> postpone(lease, 0)).count())
			.isZero();
		assertThat(postpone(takenOver(), 0).count()).isZero();
		assertThat(postpone(putBack(), 0).count()).isZero();
	}

	private Lease postponedBefore(int times, int since) {
		Lease lease = running();
		history(lease.jobId(), "postponed", 1, "{\"times\": %d, \"since\": \"%s\"}".formatted(times, at(since)));
		return lease;
	}

	private Rows postpone(Lease lease, int delayMillis) {
		return statement("worker/recording/postpone-attempts").with(lease)
			.with("delays_ms", List.of(delayMillis))
			.with("max_ms", 60_000)
			.run();
	}

}
