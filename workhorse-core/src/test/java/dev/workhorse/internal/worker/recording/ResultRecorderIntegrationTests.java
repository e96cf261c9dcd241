package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.TransientFailure;
import dev.workhorse.observation.AttemptOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * How a {@link ResultRecorder} forms its batches, and what it keeps for later.
 */
class ResultRecorderIntegrationTests extends AbstractPartsTests {

	@Test
	void lockedRunIsTriedAgainSoonButNotInALoop() {
		Attempt attempt = attempt();
		this.runner.run(attempt);
		this.runner.run(attempt());
		Supplier<Duration> round = () -> whileLocked("select from workhorse.job_run order by job_id limit 1 for update",
				this.recorder::runOnce);
		assertThat(round.get()).isZero();
		assertThat(round.get()).hasMillis(50);
		assertThat(this.recorder.runOnce()).isEqualTo(MINUTE);
		assertThat(outcome(attempt.jobId(), "state")).containsExactly("succeeded");
	}

	@Test
	void resultIsKeptWhileTheDatabaseFails() {
		Attempt attempt = attempt();
		this.runner.run(attempt);
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> inTransaction(() -> {
			execute("set transaction read only");
			return this.recorder.runOnce();
		}));
		this.recorder.runOnce();
		assertThat(outcome(attempt.jobId(), "state")).containsExactly("succeeded");
	}

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 0" })
	void roundTakesFiveHundredResultsButKeepsPostponementsTogether(boolean postponed, int left) {
		jobs(501, "priority = 0");
		for (Attempt attempt : ownAll()) {
			attempt.stage().begin();
			this.recorder.record(new AttemptResult(attempt, AttemptOutcome.RETRIED, null, "{}", MINUTE, Duration.ZERO,
					null, (postponed) ? new TransientFailure("429", false, MINUTE) : null));
		}
		this.recorder.runOnce();
		assertThat(this.owned.all()).hasSize(left);
	}

	@Test
	void claimsStopWhileTooManyResultsWait() {
		AttemptResult result = AttemptResult.released(attempt());
		Collections.nCopies(1_999, result).forEach(this.recorder::record);
		assertThat(this.recorder.isBacklogTooLarge()).isFalse();
		this.recorder.record(result);
		assertThat(this.recorder.isBacklogTooLarge()).isTrue();
		assertThat(this.recorder.isByteLimitReached()).isFalse();
	}

	@Test
	void claimsStopWhileUnrecordedResultsTakeTooMuchMemory() {
		AttemptResult result = AttemptResult.succeeded(attempt(),
				" ".repeat(HeapShare.MAX_UNRECORDED_RESULT_BYTES / 200) + "1", Duration.ZERO);
		this.recorder.record(result);
		this.recorder.runOnce();
		Collections.nCopies(99, result).forEach(this.recorder::record);
		assertThat(this.recorder.isBacklogTooLarge()).isFalse();
		this.recorder.record(result);
		assertThat(this.recorder.isBacklogTooLarge()).isTrue();
	}

	@Test
	void resultThatFillsAStatementGoesAlone() {
		Attempt large = attempt();
		this.recorder
			.record(AttemptResult.succeeded(large, " ".repeat(HeapShare.MAX_STATEMENT_BYTES / 2) + "1", Duration.ZERO));
		Attempt small = attempt();
		this.runner.run(small);
		this.recorder.runOnce();
		assertThat(this.owned.all()).containsExactly(small);
	}

	@Test
	void attemptOfAnErasedJobIsNotReportedAsLost() {
		Attempt attempt = attempt();
		this.runner.run(attempt);
		setRun(attempt.jobId(), "fence = fence + 1");
		setJob(attempt.jobId(), "options = '{\"erased\": true}'");
		this.recorder.runOnce();
		assertThat(attempt.context().isLeaseLost()).isTrue();
		assertThat(this.told).isEmpty();
	}

	@Test
	void releasedJobThatContinuedASuspendedAttemptKeepsItsNumber() {
		Attempt resumed = attempt(job("attempt = 1, suspended = true"));
		assertThat(AttemptResult.released(resumed).countedAttempts()).isOne();
		assertThat(AttemptResult.released(attempt()).countedAttempts()).isZero();
	}

	@Test
	void handlerThatReturnedBeforeItsStopWasRecordedIsNoLingeringHandler() {
		Attempt attempt = attempt();
		attempt.stage().begin();
		attempt.abandon();
		attempt.stage().handlerReturned();
		this.attempts.record(List.of(AttemptResult.released(attempt)));
		assertThat(this.database.count("lingering_handler")).isZero();
		assertThat(run(attempt.jobId(), "state")).containsExactly("ready");
	}

	@Test
	void stopIsNotRecordedUnlessItsHandlerCanBeCounted() {
		Attempt attempt = attempt();
		attempt.stage().begin();
		attempt.abandon();
		AttemptResult suspended = new AttemptResult(attempt, AttemptOutcome.SUSPENDED, null, null, Duration.ZERO,
				Duration.ZERO, "{\"kind\": \"sleep\"}", null);
		assertThat(whileLocked("select from workhorse.job_run for key share",
				() -> this.attempts.record(List.of(suspended))))
			.isEmpty();
	}

	@Test
	void progressIsStoredOnceAndThatOfAnEndedAttemptWithItsResult() {
		Attempt running = attempt();
		Attempt ended = attempt();
		running.context().progress(1);
		ended.context().progress(2);
		this.runner.run(ended);
		this.progress.runOnce();
		assertThat(select("select value from workhorse.job_progress").column()).containsExactly("1");
		assertThat(running.context().unstoredProgress()).hasNullValue();
		this.recorder.runOnce();
		assertThat(select("select value from workhorse.job_progress").column()).containsExactlyInAnyOrder("1", "2");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void resultThatTheDatabaseRefusesFailsOnlyItsOwnJob(boolean tooDeep) {
		Attempt refused = attempt();
		Attempt other = attempt();
		this.recorder.record(AttemptResult.succeeded(refused, "[".repeat((tooDeep) ? 500_000 : 1), Duration.ZERO));
		this.runner.run(other);
		this.recorder.last();
		assertThat(select("select state from workhorse.job_outcome order by job_id").column()).containsExactly("failed",
				"succeeded");
	}

	@Test
	void attemptIsGivenUpIfEvenItsFailureIsRefused() {
		Attempt attempt = attempt();
		this.runner.run(attempt);
		this.database.jdbc()
			.execute(
					"""
							create function workhorse.refuse() returns trigger language plpgsql as 'begin raise check_violation; end';
							create trigger refuse before insert on workhorse.job_outcome for each row execute function workhorse.refuse()""");
		try {
			IntStream.range(0, 3).forEach((i) -> this.recorder.runOnce());
		}
		finally {
			this.database.jdbc().execute("drop function workhorse.refuse cascade");
		}
		assertThat(attempt.context().isLeaseLost()).isTrue();
	}

	@Test
	void recordedResultsNoLongerBlockClaims() {
		this.runner.run(attempt());
		this.recorder.runOnce();
		AttemptResult result = AttemptResult.released(attempt());
		Collections.nCopies(1_999, result).forEach(this.recorder::record);
		assertThat(this.recorder.isBacklogTooLarge()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "superseded, true", "succeeded, false" })
	void resultThatFindsAnOutcomeWasSupersededOrIsAlreadyRecorded(String state, boolean superseded) {
		Attempt attempt = attempt();
		this.runner.run(attempt);
		execute("delete from workhorse.job_run");
		execute("insert into workhorse.job_outcome (job_id, state, attempt, finished_at) values (?, ?, 1, ?)",
				attempt.jobId(), state, NOW);
		this.recorder.runOnce();
		assertThat(attempt).extracting((each) -> each.context().isSuperseded(), (each) -> each.context().isLeaseLost())
			.containsExactly(superseded, superseded);
		assertThat(this.owned.all()).isEmpty();
	}

	@Test
	void lastRoundDoesNotWaitForALockedRun() {
		this.runner.run(attempt());
		whileLocked("select from workhorse.job_run for update", () -> {
			this.recorder.last();
			return null;
		});
		assertThat(this.owned.all()).hasSize(1);
	}

}
