package dev.workhorse.internal.worker.call;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the calls of handlers tell the breaker and the pause of their queue.
 */
class CallReportsIntegrationTests extends AbstractPartsTests {

	@Test
	void callCountsOnceAndAsASuccessIfAnyItemSucceeded() {
		handle(batchOf(5, (items) -> items.stream().limit(2).forEach((item) -> item.fail(new IOException()))));
		runBatch(2);
		runBatch(3);
		runBatch(2);
		assertThat(opens()).isFalse();
		runBatch(2);
		assertThat(opens()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "false,", "false, 08006", "true,", "true, 57P01" })
	void outageOfAnotherDatabaseCountsBeforeItsResultIsRecorded(boolean transactional, String sqlState) {
		HandlerDefinition handler = work((payload, job) -> {
			throw new SQLException("The warehouse is down", sqlState);
		});
		handle((transactional) ? handler.inTransaction() : handler);
		countFailure();
		this.runner.run(attempt());
		assertThat(this.owned.all()).hasSize(1);
		assertThat(opens()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "checkpoint, 08006", "checkpoint,", "effect, 08003", "own transaction, 57P01" })
	void connectionErrorAfterACommittedStepCountsInTheOrderOfTheCalls(String step, String sqlState) {
		AtomicInteger calls = new AtomicInteger();
		handle(work((payload, job) -> {
			switch (step) {
				case "checkpoint" -> job.checkpoint("prepare", Integer.class, () -> 1);
				case "effect" -> job.effect("prepare", Integer.class, () -> 1);
				default -> this.database.transaction()
					.executeWithoutResult((status) -> job.checkpoint("prepare", Integer.class, () -> 1));
			}
			if (calls.incrementAndGet() == THRESHOLD) {
				return payload;
			}
			throw new SQLException("The warehouse is down", sqlState);
		}));
		IntStream.range(0, 2 * THRESHOLD - 1).forEach((i) -> this.runner.run(attempt()));
		this.recorder.runOnce();
		assertThat(opens()).isFalse();
		this.runner.run(attempt());
		assertThat(opens()).isTrue();
	}

	@Test
	void connectionErrorOfAnotherDatabaseCountsAtOnceAlthoughItRollsAStepBack() {
		handle(work((payload, job) -> this.database.transaction().execute((status) -> {
			job.checkpoint("prepare", Integer.class, () -> 1);
			throw new IllegalStateException(new SQLException("The warehouse is down", "08006"));
		})));
		IntStream.range(0, THRESHOLD).forEach((i) -> this.runner.run(attempt()));
		assertThat(opens()).isTrue();
	}

	@Test
	void commitOfATransactionalHandlerResetsTheConsecutiveFailures() {
		handle(work((payload, job) -> payload).inTransaction());
		countFailure();
		this.runner.run(attempt());
		countFailure();
		assertThat(opens()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void timeoutCountsOnceAndTheLateReturnCountsForNothing(boolean batch) {
		handle(((batch) ? batchOf(5, (items) -> {
			items.get(0).succeed(null);
			fireTimer();
		}) : work((payload, job) -> {
			fireTimer();
			return payload;
		})).executionTimeout(Duration.ofMillis(1)));
		Runnable call = (batch) ? () -> runBatch(2) : () -> this.runner.run(attempt());
		call.run();
		assertThat(this.owned.all()).isNotEmpty().allMatch((attempt) -> attempt.stage().hasTimedOut());
		assertThat(opens()).isFalse();
		this.timer.getQueue().clear();
		call.run();
		assertThat(opens()).isTrue();
	}

	@Test
	void longestPauseThatABatchRequestsCounts() {
		handle(batchOf(5, (items) -> {
			items.get(0).fail(RetryLaterException.pausingQueue("503", Duration.ofSeconds(5)));
			items.get(1).fail(RetryLaterException.pausingQueue("503", Duration.ofSeconds(9)));
			items.get(2).fail(RetryLaterException.pausingQueue("503", Duration.ofSeconds(7)));
		}));
		runBatch(3);
		assertThat(select("select until from workhorse.queue_control").value()).isEqualTo(at(9));
	}

	@ParameterizedTest
	@EnumSource
	void pauseThatAnItemRequestedOutlastsACutOfItsBatch(Cut cut) {
		handle(batchOf(5, (items) -> {
			items.get(0).fail(RetryLaterException.pausingQueue("503", Duration.ofSeconds(9)));
			switch (cut) {
				case STOP_OF_ANOTHER_ITEM -> Attempt.of(items.get(1).context()).abandon();
				case STOP -> this.owned.all().forEach(Attempt::abandon);
				case TIMEOUT -> fireTimer();
			}
			// too late
			items.get(1).fail(RetryLaterException.pausingQueue("503", MINUTE));
		}).executionTimeout(Duration.ofHours(1)));
		runBatch(2);
		assertThat(select("select until from workhorse.queue_control").value()).isEqualTo(at(9));
	}

	@Test
	void successCountsAlthoughAnotherItemWasCutShort() {
		handle(batchOf(5, (items) -> Attempt.of(items.get(1).context()).abandon()));
		countFailure();
		runBatch(2);
		countFailure();
		assertThat(opens()).isFalse();
	}

	@Test
	void batchCountsOnceIfItsHandlerReturnsWhileItsTimeoutEndsTheItems() {
		handle(batchOf(5, (items) -> {
			Attempt.of(items.get(0).context()).stage().timeOut();
			countFailure();
			items.get(1).fail(new IOException());
		}));
		runBatch(2);
		assertThat(opens()).isFalse();
	}

	@Test
	void probeThatTimesOutLeavesTheNextOneAsPlanned() {
		handle(work((payload, job) -> {
			fireTimer();
			return payload;
		}).executionTimeout(Duration.ofHours(1)));
		Attempt probe = probe();
		pause("probe_at = ?, probed = ?, probe_fence = ?", at(9), List.of(probe.jobId()), probe.lease().fence());
		this.runner.run(probe);
		assertThat(probeAt()).isEqualTo(at(9));
	}

	@ParameterizedTest
	@CsvSource({ "checkpoint, false", "checkpoint, true", "effect, false", "effect, true" })
	void waitAfterAStoredStepResetsTheConsecutiveFailuresAndClosesTheBreaker(String step, boolean transactional) {
		HandlerDefinition workflow = work((payload, job) -> {
			int sent = (step.equals("effect")) ? job.effect("send", Integer.class, () -> 1)
					: job.checkpoint("send", Integer.class, () -> 1);
			job.sleep("rest", MINUTE);
			return sent;
		});
		handle((transactional) ? workflow.inTransaction() : workflow);
		countFailure();
		this.runner.run(attempt());
		countFailure();
		assertThat(opens()).isFalse();
		Attempt probe = probe();
		pause("probe_at = ?", at(9));
		this.runner.run(probe);
		assertThat(probeAt()).isNull();
	}

	@Test
	void waitAfterAStepOfAnEarlierCallShowsNothing() {
		handle(work((payload, job) -> {
			job.checkpoint("step", Integer.class, () -> 1);
			job.sleep("rest", MINUTE);
			return null;
		}));
		Attempt probe = probe();
		step(probe.jobId(), at(-9));
		pause("probe_at = ?, probed = ?, probe_fence = ?", at(9), List.of(probe.jobId()), probe.lease().fence());
		this.runner.run(probe);
		assertThat(probeAt()).isEqualTo(NOW);
	}

	@Test
	void failureAfterAStoredStepCounts() {
		handle(work((payload, job) -> {
			job.checkpoint("prepare", Integer.class, () -> 1);
			throw new IOException();
		}));
		IntStream.range(0, THRESHOLD).forEach((i) -> this.runner.run(attempt()));
		assertThat(opens()).isTrue();
	}

	@Test
	void successOfAJobThatIsNoProbeLeavesTheBreakerOpen() {
		Attempt attempt = attempt();
		pause("probe_at = ?", at(9));
		this.runner.run(attempt);
		assertThat(probeAt()).isEqualTo(at(9));
	}

	@Test
	void probeOfABatchHandlerThatCannotStartShowsNothing() {
		handle(batchOf(5, (items) -> {
		}));
		job("crashes = ?", ClaimedJob.MAX_CRASHES);
		Attempt probe = this.runner.acceptProbe(claimAll().get(0));
		pause("probe_at = ?, probed = ?, probe_fence = ?", at(9), List.of(probe.jobId()), probe.lease().fence());
		this.runner.batches().run(List.of(probe), new BatchBudget(1));
		assertThat(probeAt()).isEqualTo(NOW);
	}

	@Test
	void resultIsRecordedAlthoughItsPauseCouldNotBeStored() {
		handle(work((payload, job) -> {
			throw RetryLaterException.pausingQueue("503", MINUTE);
		}));
		Attempt attempt = attempt();
		this.database.jdbc().execute("alter table workhorse.queue_control add constraint refuses check (false)");
		try {
			this.runner.run(attempt);
		}
		finally {
			this.database.jdbc().execute("alter table workhorse.queue_control drop constraint refuses");
		}
		this.recorder.runOnce();
		assertThat(run(attempt.jobId(), "state, run_at")).containsExactly("scheduled", at(60));
	}

	@Test
	void postponementsDoNotOpenTheBreaker() {
		handle(batchOf(5,
				(items) -> items.forEach((item) -> item.fail(RetryLaterException.withoutAttempt("429", MINUTE)))));
		IntStream.range(0, THRESHOLD).forEach((i) -> runBatch(1));
		assertThat(opens()).isFalse();
	}

	@Test
	void commitOfATransactionalBatchResetsTheConsecutiveFailures() {
		handle(batchOf(5, (items) -> {
		}).inTransaction());
		countFailure();
		runBatch(2);
		countFailure();
		assertThat(opens()).isFalse();
	}

	@Test
	void unreadablePayloadsDoNotOpenTheBreaker() {
		for (int i = 0; i < THRESHOLD; i++) {
			UUID job = job();
			setJob(job, "payload = '{}'");
			this.runner.run(attempt(job));
		}
		assertThat(opens()).isFalse();
	}

	@Test
	void probeThatFailsLeavesTheNextOneAsPlanned() {
		handle(work((payload, job) -> {
			throw new IOException();
		}));
		Attempt probe = probe();
		pause("probe_at = ?, probed = ?, probe_fence = ?", at(9), List.of(probe.jobId()), probe.lease().fence());
		this.runner.run(probe);
		assertThat(probeAt()).isEqualTo(at(9));
	}

	private Object probeAt() {
		return select("select probe_at from workhorse.queue_control").value();
	}

	private void runBatch(int size) {
		jobs(size, "priority = 0");
		this.runner.batches().run(ownAll(), new BatchBudget(1));
	}

	private boolean opens() {
		this.pauses.storeBreakerOpening("q");
		return this.database.count("queue_control") > 0;
	}

	enum Cut {

		STOP_OF_ANOTHER_ITEM, STOP, TIMEOUT

	}

}
