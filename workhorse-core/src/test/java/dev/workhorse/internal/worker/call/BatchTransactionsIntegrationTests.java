package dev.workhorse.internal.worker.call;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what attempts keep when a transaction of their handler ends, above all in a
 * batch.
 */
@Tag(Kind.EXHAUSTIVE)
class BatchTransactionsIntegrationTests extends AbstractPartsTests {

	@ParameterizedTest
	@CsvSource({ "commit, succeeded", "rollback, scheduled", "savepoint, scheduled", "second success, succeeded" })
	void successStandsOnlyIfTheHandlersOwnTransactionKeepsIt(String ending, String state) {
		handle(batchOf(5, (items) -> {
			this.database.transaction().executeWithoutResult((status) -> {
				Object savepoint = status.createSavepoint();
				items.get(0).succeed(1);
				switch (ending) {
					case "savepoint" -> status.rollbackToSavepoint(savepoint);
					case "rollback", "second success" -> status.setRollbackOnly();
				}
			});
			if (ending.equals("second success")) {
				items.get(0).succeed(2);
			}
		}));
		assertThat(runBatch(1)).containsExactly(state + " 1");
	}

	@Test
	void successIsTakenBackByATransactionOnAnotherDatabase() {
		try (CoreDatabase other = CoreDatabase.create()) {
			handle(batchOf(5, (items) -> other.transaction().executeWithoutResult((status) -> {
				items.get(0).succeed(1);
				status.setRollbackOnly();
			})));
			assertThat(runBatch(1)).containsExactly("scheduled 1");
		}
	}

	@Test
	void failedItemRollsBackTheOthersUncountedEvenIfTheHandlerThenThrows() {
		handle(batchOf(5, (items) -> {
			items.get(0).fail(new IOException());
			items.get(1).fail(new SQLException("aborted", "25P02"));
			items.get(2).fail(new SQLException("duplicate", "23505"));
			throw new IllegalStateException();
		}).inTransaction());
		assertThat(runBatch(4)).containsExactly("scheduled 1", "ready 0", "scheduled 1", "ready 0");
	}

	@Test
	void itemThatFindsTheTransactionAbortedCountsIfNoOtherIsAtFault() {
		handle(batchOf(5, (items) -> items.get(0).fail(new SQLException("aborted", "25P02"))).inTransaction());
		assertThat(runBatch(2)).containsExactly("scheduled 1", "ready 0");
	}

	@ParameterizedTest
	@CsvSource({ "true, scheduled 1", "false, succeeded 1" })
	void exceptionAfterEveryResultOverrulesThemOnlyInATransaction(boolean transactional, String ending) {
		HandlerDefinition handler = batchOf(5, (items) -> {
			items.get(0).succeed(null);
			throw new IOException();
		});
		handle((transactional) ? handler.inTransaction() : handler);
		assertThat(runBatch(1)).containsExactly(ending);
	}

	@Test
	void itemWhoseLeaseTheHandlerItselfTookCountsSoThatTheBatchIsNotRepeatedForever() {
		handle(batchOf(5, (items) -> setRun(items.get(0).context().jobId(), "fence = fence + 1")).inTransaction());
		assertThat(runBatch(2)).containsExactly("scheduled 1", "ready 0");
	}

	@Test
	void itemThatWasCutShortRollsBackTheWholeBatch() {
		handle(batchOf(5, (items) -> Attempt.of(items.get(1).context()).abandon()).inTransaction());
		assertThat(runBatch(2)).containsExactly("ready 0", "ready 0");
	}

	@Test
	void stepOfATransactionalBatchLocksNoRun() {
		List<Integer> free = new ArrayList<>();
		handle(batchOf(5, (items) -> {
			items.get(0).context().checkpoint("step", Integer.class, () -> 1);
			free.add(CompletableFuture
				.supplyAsync(() -> select("select from workhorse.job_run for update skip locked").count())
				.join());
		}).inTransaction());
		runBatch(1);
		assertThat(free).containsExactly(1);
	}

	@Test
	void transactionalHandlerIsNotCalledWithoutItsLease() {
		AtomicBoolean called = new AtomicBoolean();
		handle(work((payload, job) -> called.getAndSet(true)).inTransaction());
		Attempt attempt = attempt();
		setRun(attempt.jobId(), "fence = fence + 1");
		this.runner.run(attempt);
		assertThat(called).isFalse();
	}

	@Test
	void unreadableAndRefusedJobsFailAloneAndReleasedOnesAreLeftOut() {
		List<Object> payloads = new ArrayList<>();
		handle(batchOf(5, (items) -> items.forEach((item) -> payloads.add(item.payload()))));
		setJob(job(), "payload = '{}'");
		job("crashes = ?", ClaimedJob.MAX_CRASHES);
		job();
		job();
		List<Attempt> batch = ownAll();
		batch.get(2).release();
		assertThat(run(batch)).containsExactly("scheduled 1", "failed 0", "ready 0", "succeeded 1");
		assertThat(payloads).containsExactly(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void interruptDoesNotReachTheCommit(boolean batch) {
		List<Boolean> interrupted = new ArrayList<>();
		Runnable handler = () -> {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void beforeCommit(boolean readOnly) {
					interrupted.add(Thread.interrupted());
				}
			});
			Thread.currentThread().interrupt();
		};
		if (batch) {
			handle(batchOf(5, (items) -> handler.run()).inTransaction());
			runBatch(1);
		}
		else {
			handle(work((payload, job) -> Executors.callable(handler).call()).inTransaction());
			this.runner.run(attempt());
		}
		assertThat(interrupted).containsExactly(false);
		assertThat(this.owned.all()).isEmpty();
	}

	@Test
	void longPayloadIsReadBeforeTheTransactionTakesAConnection() {
		List<Integer> locks = new ArrayList<>();
		handle(HandlerDefinition.of("work", String.class, (payload, job) -> locks.add(select(
				"select from pg_locks where pid = pg_backend_pid() and relation = cast('workhorse.job' as regclass)")
			.count())).inTransaction());
		UUID job = job();
		setJob(job, "payload = to_jsonb(repeat('a', 2000))");
		this.runner.run(attempt(job));
		assertThat(locks).containsExactly(0);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void exceptionFailsOnlyTheItemsWithoutAResult(boolean transactional) {
		HandlerDefinition handler = batchOf(5, (items) -> {
			if (transactional) {
				items.get(0).succeed(null);
			}
			else {
				items.get(0).fail(new PermanentFailureException("no"));
			}
			throw new IOException();
		});
		handle((transactional) ? handler.inTransaction() : handler);
		assertThat(runBatch(2)).containsExactly((transactional) ? "ready 0" : "failed 1", "scheduled 1");
	}

	@Test
	void transactionThatAHandlerLeavesOpenGivesItsConnectionBack() {
		List<Connection> used = new ArrayList<>();
		handle(batchOf(5, (items) -> {
			this.database.transaction().getTransactionManager().getTransaction(TransactionDefinition.withDefaults());
			used.add(DataSourceUtils.getConnection(this.database.dataSource()));
		}));
		assertThat(runBatch(1)).containsExactly("scheduled 1");
		assertThat(used).singleElement().satisfies((connection) -> assertThat(connection.isClosed()).isTrue());
	}

	@Test
	void waitInARollbackOnlyTransactionFailsTheJobPermanently() {
		handle(work((payload, job) -> {
			this.database.transaction().executeWithoutResult((status) -> job.sleep("nap", MINUTE));
			return payload;
		}).inTransaction());
		UUID job = job();
		this.runner.run(attempt(job));
		this.recorder.runOnce();
		assertThat(outcome(job, "state")).containsExactly("failed");
	}

	/** Returns the state and the counted attempts of each job. */
	private List<Object> runBatch(int size) {
		IntStream.range(0, size).forEach((i) -> job());
		return run(ownAll());
	}

	private List<Object> run(List<Attempt> batch) {
		this.runner.batches().run(batch, new BatchBudget(1));
		this.recorder.runOnce();
		return select("""
				select coalesce(run.state, outcome.state) || ' ' || coalesce(run.attempt, outcome.attempt)
				from workhorse.job_run as run
				full join workhorse.job_outcome as outcome using (job_id)
				order by job_id""").column();
	}

}
