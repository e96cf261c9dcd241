package dev.workhorse.internal.worker.call;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.Ending;
import dev.workhorse.internal.worker.attempt.ThreadState;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what happens when the timeout of a handler fires, alone and in a batch. The
 * handler fires it itself.
 */
class TimeoutsIntegrationTests extends AbstractPartsTests {

	private static final Duration TIMEOUT = Duration.ofHours(1);

	private final List<Object> seen = new ArrayList<>();

	@BeforeEach
	void forget() {
		this.seen.clear();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void timeoutEndsTheAttemptInterruptsItsHandlerAndDiscardsTheResult(boolean batch) {
		Attempt attempt = call(batch, () -> {
			fireTimer();
			this.seen.add(Thread.interrupted());
			this.recorder.runOnce();
			this.seen.add(select("select cause from workhorse.lingering_handler").value());
		});
		this.recorder.runOnce();
		assertThat(this.seen).containsExactly(true, "timed-out");
		assertThat(attempt.isLostOrCutShort()).isTrue();
		assertThat(run(attempt.jobId(), "state, attempt")).containsExactly("scheduled", 1);
		assertThat(this.database.count("lingering_handler")).isZero();
		assertThat(this.told).containsOnlyOnce("timeout", "late return").doesNotContain("lease lost");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void handlerThatReturnsInTimeLeavesNoTimerAndNoInterrupt(boolean batch) {
		call(batch, () -> Thread.currentThread().interrupt());
		assertThat(Thread.interrupted()).isFalse();
		assertThat(this.timer.getQueue()).isEmpty();
		assertThat(this.told).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void timeoutAfterTheStopChangesNothing(boolean batch) {
		Attempt attempt = call(batch, () -> {
			this.owned.all().forEach(Attempt::abandon);
			fireTimer();
			this.seen.add(Thread.interrupted());
		});
		this.recorder.runOnce();
		assertThat(this.seen).containsExactly(false);
		assertThat(attempt.error()).isNull();
		assertThat(run(attempt.jobId(), "state, attempt")).containsExactly("ready", 0);
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void transactionsAreEndedOnlyIfTheHandlerIgnoresItsInterrupt(boolean batch, boolean ignores) throws SQLException {
		node(NODE, at(30));
		try (Connection own = this.database.database().newConnection()) {
			own.setAutoCommit(false);
			JdbcTemplate session = new JdbcTemplate(new SingleConnectionDataSource(own, true));
			call(batch, () -> {
				session.queryForList("select workhorse.mark_transaction(job_id, fence) from workhorse.job_run");
				fireTimer();
				if (ignores) {
					fireTimer();
				}
			});
			if (!ignores) {
				fireTimer();
			}
			this.recorder.runOnce();
			Polling.await("the expected session").until(() -> own.isValid(0) != ignores);
		}
	}

	@Test
	void timeoutOfTheJobWinsOverThatOfItsHandler() {
		handle(work((payload, job) -> payload).executionTimeout(TIMEOUT));
		UUID job = job();
		setJob(job, "options = options || '{\"executionTimeout\": \"5000\"}'");
		assertThat(attempt(job).executionTimeout()).hasSeconds(5);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void timeoutLogsWithTheContextOfItsHandler(boolean batch) {
		Attempt attempt = call(batch, () -> {
		});
		ThreadState.runWithAttemptMdc(attempt, () -> this.seen.add(MDC.get("workhorse.type")));
		assertThat(this.seen).containsExactly("work");
		assertThat(MDC.get("workhorse.type")).isNull();
	}

	@Test
	void exceptionOfAHandlerThatWasStoppedIsNoFailure() {
		Attempt attempt = call(false, () -> {
			this.owned.all().forEach(Attempt::abandon);
			throw new IllegalStateException();
		});
		assertThat(attempt.error()).isNull();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void lateReturnAndALostLeaseWakeTheRecorderToReportThem(boolean batch) {
		AtomicReference<Runnable> round = new AtomicReference<>();
		this.recorder.runOn((next, delay) -> {
			round.set(next);
			return new CompletableFuture<Void>();
		});
		this.recorder.start();
		call(batch, () -> {
			fireTimer();
			Thread.interrupted();
			round.get().run();
			round.get().run();
			this.seen.add(this.recorder.overdue().isNegative());
		});
		assertThat(this.seen).containsExactly(true);
		assertThat(this.recorder.overdue().isNegative()).isFalse();
		round.get().run();
		this.owned.onLeaseLost(attempt(), Ending.Kind.SUPERSEDED);
		assertThat(this.recorder.overdue().isNegative()).isFalse();
	}

	private Attempt call(boolean batch, Runnable handler) {
		handle(((batch) ? batchOf(5, (items) -> handler.run()) : work((payload, job) -> {
			handler.run();
			return payload;
		})).executionTimeout(TIMEOUT));
		Attempt attempt = attempt();
		assertThat((batch) ? this.runner.batches().run(List.of(attempt), new BatchBudget(1)) : this.runner.run(attempt))
			.isTrue();
		return attempt;
	}

}
