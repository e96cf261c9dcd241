package dev.workhorse.internal.worker.recording;

import java.util.List;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code suspend-attempts.sql}.
 */
class SuspendAttemptsIntegrationTests extends AbstractStatementTests {

	private static final String SLEEP = "'kind': 'sleep', 'steps': [{'name': 'wait', 'seq': 1}]";

	private static final String EVENT = "'kind': 'event', 'event': 'paid', 'filter': {}, 'steps': [{'name': 'wait', 'seq': 1}]";

	@Test
	void jobThatIsToBeCancelledIsNotSuspended() {
		assertThat(suspend(running("cancel_request = '{}'"), SLEEP).count()).isZero();
	}

	@Test
	void lockedRunIsSkipped() {
		Lease lease = running();
		assertThat(whileLocked("select from workhorse.job_run for update", () -> suspend(lease, SLEEP)).count())
			.isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void suspensionKeepsTheAttemptAndForgetsCrashes(boolean ahead) {
		Lease lease = running("crashes = 2, ahead = ?", ahead);
		suspend(lease, SLEEP);
		assertThat(run(lease.jobId(), "state, attempt, suspended, crashes, ahead")).containsExactly("waiting", 1, true,
				0, ahead);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', value = { "'other': 1 | 31536000", "'delayMs': 9000 | 9",
			"'until': '2030-01-01T00:00:08Z', 'delayMs': 3000 | 8",
			"'delayMs': 9000, 'deadline': '2030-01-01T00:00:07Z' | 7", "'delayMs': 9000, 'recheckMs': 6000 | 6" })
	void jobWakesAtItsTimeoutDeadlineOrRecheck(String times, int seconds) {
		Lease lease = running();
		suspend(lease, SLEEP + ", " + times);
		assertThat(run(lease.jobId(), "run_at")).containsExactly(at(seconds));
	}

	@Test
	void waitThatWasStoredBeforeKeepsItsTimeoutAndTakesTheRest() {
		Lease lease = running();
		suspend(lease, EVENT + ", 'delayMs': 5000");
		setRun(lease.jobId(), "state = 'running', fence = 8, worker = ?", NODE);
		suspend(new Lease(lease.jobId(), 8),
				EVENT + ", 'delayMs': 9000, 'event': 'sent', 'filter': {'/a': 1}, 'answerSchema': 'new'");
		assertThat(
				select("select until, fence, event, filter, answer_schema, emitted_from from workhorse.job_wait").row())
			.containsExactly(at(5), 8, "sent", "{\"/a\": 1}", "new", at(-3600));
	}

	@Test
	void everyWaitButASleepRequestsItsOwnWakeUp() {
		Lease awaitsEvent = running();
		Lease awaitsChild = running();
		suspend(running(), SLEEP);
		suspend(awaitsEvent, EVENT);
		suspend(awaitsChild, "'kind': 'child', 'steps': [{'name': 'wait', 'seq': 1, 'child': '%s'}]".formatted(job()));
		assertThat(select("select job_id from workhorse.follow_up").column())
			.containsExactlyInAnyOrder(awaitsEvent.jobId(), awaitsChild.jobId());
	}

	private Rows suspend(Lease lease, String members) {
		return statement("worker/recording/suspend-attempts").with(lease)
			.with("waits", List.of("{" + members.replace('\'', '"') + "}"))
			.run();
	}

}
