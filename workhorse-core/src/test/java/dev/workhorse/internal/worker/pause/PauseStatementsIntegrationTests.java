package dev.workhorse.internal.worker.pause;

import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How pauses are extended, and when they end.
 */
class PauseStatementsIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@CsvSource({ "4, 5, handler", "5, 5, operator", "6, 6, operator" })
	void handlerOnlyEverLengthensAPause(int stored, int until, String source) {
		pause("until = ?", at(stored));
		extend(job());
		assertThat(select("select until, source from workhorse.queue_control").row()).containsExactly(at(until),
				source);
	}

	@Test
	void handlerLeavesTheBreakerOpen() {
		pause("until = ?, probe_at = ?", NOW, at(1));
		extend(job());
		assertThat(select("select until, probe_at from workhorse.queue_control").row()).containsExactly(at(5), at(1));
	}

	@Test
	void handlerOfAnErasedJobPausesNothing() {
		job();
		UUID erased = finished("cancelled");
		setJob(erased, "options = '{\"erased\": true}'");
		extend(erased);
		assertThat(this.database.count("queue_control")).isZero();
	}

	@Test
	void pauseEndsAtItsTime() {
		pause("until = ?", at(1));
		assertThat(check().row("ended", "breaker_open", "next_ms")).containsExactly(false, false, 1_000);
		execute("update workhorse.queue_control set until = ?", NOW);
		assertThat(check().row("ended", "next_ms")).containsExactly(true, null);
		assertThat(this.database.count("queue_control")).isZero();
	}

	@Test
	void lockedPauseEndsLater() {
		pause("until = ?", NOW);
		assertThat(whileLocked("select from workhorse.queue_control for update", this::check).value("ended"))
			.isEqualTo(false);
	}

	@Test
	void pauseWithoutAnEndIsNotChecked() {
		pause("until = 'infinity'");
		assertThat(check().count()).isZero();
	}

	@Test
	void openBreakerUnderAPauseWithoutAnEndHasNoNextTime() {
		pause("probe_at = ?", at(1));
		assertThat(check().row("ended", "breaker_open", "next_ms")).containsExactly(false, true, null);
	}

	@ParameterizedTest
	@CsvSource({ "-1, 2", "2, 1" })
	void openBreakerOutlastsThePauseAndProbesAfterBothTimes(int until, int probeAt) {
		pause("until = ?, probe_at = ?", at(until), at(probeAt));
		job();
		assertThat(check().row("ended", "probe_due", "next_ms")).containsExactly(false, null, 2_000);
	}

	@Test
	void probeIsDueOnlyWithAReadyJobInItsQueue() {
		pause("until = ?, probe_at = ?", NOW, NOW);
		job("queue = 'other'");
		job("state = 'scheduled'");
		assertThat(check().value("probe_due")).isNull();
		job();
		assertThat(check().value("probe_due")).isEqualTo(true);
	}

	private void extend(UUID job) {
		statement("worker/pause/extend-pause").with("queue", "q")
			.with("job_id", job)
			.with("by", "work")
			.with("reason", "503")
			.with("delay_ms", 5_000)
			.run();
	}

	private Rows check() {
		return statement("worker/pause/check-pauses").run();
	}

}
