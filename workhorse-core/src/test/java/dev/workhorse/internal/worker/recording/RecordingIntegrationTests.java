package dev.workhorse.internal.worker.recording;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.SuspendExecution;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptError;
import dev.workhorse.observation.AttemptOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

/**
 * Which statements {@link PostgresAttempts} chooses for a result, and what their answers
 * cause.
 */
class RecordingIntegrationTests extends AbstractPartsTests {

	@Test
	void endOfAChildRequestsAWakeUpForItsParent() {
		UUID parent = newId();
		UUID child = job();
		setJob(child, "parent_id = ?", parent);
		runAndRecord(child);
		assertThat(select("select job_id from workhorse.follow_up").column()).containsExactly(parent);
	}

	@Test
	void suspensionIsStoredAndAnnouncedWithItsDelay() {
		handle(work((payload, job) -> {
			job.sleep("nap", MINUTE);
			return payload;
		}));
		UUID job = job();
		runAndRecord(job);
		assertThat(run(job, "state, run_at")).containsExactly("waiting", at(60));
		assertThat(this.told).containsExactly("scheduled PT1M");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void postponementOfAWatchedJobAlsoWakesThePromoterAtOnce(boolean watched) {
		postponeEveryJob();
		UUID job = job("watched = ?", watched);
		runAndRecord(job);
		assertThat(run(job, "state, attempt")).containsExactly("scheduled", 0);
		assertThat(this.told).isEqualTo((watched) ? List.of("scheduled PT1M", "scheduled PT0S", "postponement")
				: List.of("scheduled PT1M", "postponement"));
	}

	@Test
	void postponementWithANewerJobBehindItEndsAsSuperseded() {
		postponeEveryJob();
		UUID job = job("next_id = ?", newId());
		runAndRecord(job);
		assertThat(outcome(job, "state, attempt")).containsExactly("superseded", 1);
	}

	@Test
	void eachResultOfABatchGetsTheRetentionOfItsEnding() {
		handle(work((payload, job) -> 1 / payload).maxAttempts(1)
			.retention(new HandlerRetention(MINUTE, MINUTE.multipliedBy(2), null)));
		setJob(job(), "payload = '0'");
		job();
		ownAll().forEach(this.runner::run);
		this.recorder.runOnce();
		assertThat(select("select keep_until from workhorse.job_outcome order by job_id").column())
			.containsExactly(at(120), at(60));
	}

	@Test
	void longPayloadIsReadWhenTheAttemptBeginsAndAShortOneIsNot() {
		handle(HandlerDefinition.of("work", String.class, (payload, job) -> payload.length()));
		setJob(job(), "payload = '\"short\"'");
		setJob(job(), "payload = to_jsonb(repeat('a', 2000))");
		List<Attempt> claimed = ownAll();
		execute("update workhorse.job set payload = to_jsonb(repeat('a', 3000))");
		claimed.forEach(this.runner::run);
		this.recorder.runOnce();
		assertThat(select("select result from workhorse.job_outcome order by job_id").column()).containsExactly("5",
				"3000");
	}

	@Test
	void purgeOfAJobThatHasNotBegunTakesItsUsualEffect() {
		Attempt attempt = attempt();
		setRun(attempt.jobId(), "purge_request = '{\"by\": \"ada\", \"reason\": \"test\"}'");
		attempt.release();
		this.recorder.runOnce();
		assertThat(this.database.count("job")).isZero();
	}

	@Test
	void attemptThatHasBegunIsNotReleasedAndOneThatHasEndedIsNotAbandoned() {
		Attempt attempt = attempt();
		attempt.stage().begin();
		attempt.release();
		attempt.stage().end();
		assertThat(attempt.abandon()).isFalse();
		this.recorder.runOnce();
		assertThat(run(attempt.jobId(), "state")).containsExactly("running");
	}

	@Test
	void errorNamesItsRootCauseItsNodeAndTheLastLines() {
		Attempt attempt = attempt();
		JsonNode plain = JsonText.read(AttemptError.json(new IOException(), attempt));
		assertThat(plain.get("cause").isNull()).isTrue();
		assertThat(plain.has("log")).isFalse();
		attempt.context().log("line");
		JsonNode error = JsonText.read(AttemptError.json(new IllegalStateException(new IOException("gone")), attempt));
		assertThat(Stream.of("/cause", "/node", "/log/0").map((pointer) -> error.at(pointer).asText()))
			.containsExactly("java.io.IOException", "node", "line");
		assertThat(error.get("stack").asText()).contains("Caused by: java.io.IOException: gone")
			.doesNotContain("truncated");
	}

	@Test
	void payloadLeavesTheMemoryOfItsAttemptOnceItIsRead() {
		Attempt attempt = attempt();
		assertThat(attempt.job().payload()).isNull();
		assertThat(attempt.payload().take()).isEqualTo("1");
		assertThatNullPointerException().isThrownBy(attempt.payload()::take);
	}

	@ParameterizedTest
	@CsvSource({ "rethrown, FAILED", "other, FAILED", "commit, RETRIED", "statement, RETRIED", "marked, FAILED" })
	void waitWhoseTransactionRolledBackIsRetriedOnlyIfTheCommitFailed(String thrown, AttemptOutcome outcome) {
		handle(work((payload, job) -> {
			try {
				this.database.transaction().executeWithoutResult((status) -> {
					job.checkpoint("step", Integer.class, () -> 1);
					job.sleep("nap", MINUTE);
				});
			}
			catch (SuspendExecution wait) {
				switch (thrown) {
					case "other" -> throw new IOException();
					case "commit" -> throw new TransactionSystemException("commit");
					case "statement" -> throw new DataIntegrityViolationException("deferred");
					case "marked" -> throw new UnexpectedRollbackException("marked");
					default -> throw wait;
				}
			}
			return payload;
		}));
		UUID job = job();
		runAndRecord(job);
		assertThat(this.database.count("job_wait")).isZero();
		assertThat(this.database.count("job_outcome where state = 'failed'"))
			.isEqualTo((outcome == AttemptOutcome.FAILED) ? 1 : 0);
	}

	private void postponeEveryJob() {
		handle(work((payload, job) -> {
			throw RetryLaterException.withoutAttempt("429", MINUTE);
		}));
	}

	private void runAndRecord(UUID job) {
		this.runner.run(attempt(job));
		this.recorder.runOnce();
	}

}
