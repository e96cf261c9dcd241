package dev.workhorse.internal.worker.recording;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How the transactions of attempts are tagged with advisory locks, and what their steps
 * lock.
 */
class TransactionTagsIntegrationTests extends AbstractStatementTests {

	private static final String FREE_RUNS = "select job_id from workhorse.job_run for update skip locked";

	@Test
	void transactionIsTaggedOnlyUnderTheLease() {
		node(NODE, at(30));
		assertThat(beginAndCountMarks(running())).containsExactly(true, 1);
		assertThat(beginAndCountMarks(takenOver())).containsExactly(false, 0);
		assertThat(beginAndCountMarks(putBack())).containsExactly(false, 0);
	}

	@Test
	void attemptOnTheThreadOfATestGetsNoTag() {
		node(newId(), at(30));
		assertThat(beginAndCountMarks(running())).containsExactly(true, 0);
	}

	@Test
	void batchTagsOnlyItsFirstEightItemsAndItsStepsLockNothing() {
		node(NODE, at(30));
		Lease[] items = Stream.generate(this::running).limit(10).toArray(Lease[]::new);
		Rows free = seenDuring(() -> {
			statement("worker/recording/begin-batch-transaction").with(items).run();
			assertThat(mayWriteStep(items[9])).isEqualTo(true);
			assertThat(tags()).isEqualTo(8);
		}, FREE_RUNS);
		assertThat(free.count()).isEqualTo(10);
	}

	@Test
	void stepOfATransactionalHandlerLocksNoRun() {
		Lease lease = running();
		Rows free = seenDuring(() -> {
			statement("worker/recording/begin-handler-transaction").with(lease).run();
			assertThat(mayWriteStep(lease)).isEqualTo(true);
		}, FREE_RUNS);
		assertThat(free.count()).isOne();
	}

	@Test
	void stepOfATransactionalHandlerIsRefusedOnceItsLeaseIsLost() {
		Lease lease = running();
		assertThat(inTransaction(() -> {
			statement("worker/recording/begin-handler-transaction").with(lease).run();
			setRun(lease.jobId(), "fence = fence + 1");
			return mayWriteStep(lease);
		})).isEqualTo(false);
	}

	@Test
	void anyOtherStepKeepsItsAttemptFromEndingButLetsHeartbeatsPass() {
		Lease lease = running();
		assertThat(seenDuring(() -> mayWriteStep(lease), FREE_RUNS).count()).isZero();
		assertThat(seenDuring(() -> mayWriteStep(lease), "select from workhorse.job_run for no key update skip locked")
			.count()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "fence = fence + 1", "worker = null" })
	void stepThatWaitedForItsRunChecksTheLeaseAgain(String change) {
		Lease lease = running();
		CompletableFuture<Object> step = inTransaction(() -> {
			select("select from workhorse.job_run for update");
			setRun(lease.jobId(), change);
			CompletableFuture<Object> waiting = CompletableFuture.supplyAsync(() -> mayWriteStep(lease));
			this.database.awaitLockWaiters(1);
			return waiting;
		});
		assertThat(step.join()).isEqualTo(false);
	}

	@Test
	void sessionOfAnotherAttemptIsNotEnded() {
		node(NODE, at(30));
		Lease lease = running();
		Call end = statement("worker/recording/end-transactions").with(new Lease(lease.jobId(), FENCE - 1), running());
		assertThat(whileLocked("select workhorse.mark_transaction('%s', %d)".formatted(lease.jobId(), FENCE), end::run)
			.count()).isZero();
	}

	@Test
	void sessionWhoseTransactionEndsBeforeItIsReachedIsSpared() throws SQLException {
		this.database.jdbc().execute("""
				create schema slow;
				create function slow.pg_terminate_backend(integer) returns void
				language sql as 'select pg_advisory_xact_lock(7)'""");
		try (Connection first = this.database.database().newConnection();
				Connection second = this.database.database().newConnection();
				Statement one = first.createStatement();
				Statement other = second.createStatement()) {
			one.execute("begin; select pg_advisory_xact_lock_shared(41), pg_advisory_lock(7)");
			other.execute("begin; select pg_advisory_xact_lock_shared(42)");
			CompletableFuture<Rows> ended = CompletableFuture.supplyAsync(() -> inTransaction(() -> {
				select("select set_config('search_path', 'slow, pg_catalog', true)");
				return select("select workhorse.end_transactions('{41, 42}')");
			}));
			this.database.awaitLockWaiters(1);
			other.execute("commit");
			one.execute("commit; select pg_advisory_unlock(7)");
			assertThat(ended.join().count()).isOne();
			assertThat(select("select from pg_locks where locktype = 'advisory' and objid in (41, 42)").count())
				.isZero();
		}
		finally {
			this.database.jdbc().execute("drop schema slow cascade");
		}
	}

	@Test
	void lockOfTheApplicationWithTwoKeysIsNoTag() {
		Call end = statement("worker/recording/end-transactions").with(new Lease(NODE, FENCE));
		assertThat(whileLocked("""
				select pg_advisory_xact_lock(cast(mark >> 32 as integer), cast(mark << 32 >> 32 as integer))
				from workhorse.attempt_mark('%s', %d) as mark""".formatted(NODE, FENCE), end::run).count()).isZero();
	}

	@Test
	void tagInAnotherDatabaseIsLeftAlone() {
		try (CoreDatabase copy = CoreDatabase.create()) {
			copy.transaction().executeWithoutResult((status) -> {
				copy.jdbc()
					.queryForList("select pg_advisory_xact_lock_shared(workhorse.attempt_mark(?, ?))", NODE, FENCE);
				assertThat(statement("worker/recording/end-transactions").with(new Lease(NODE, FENCE)).run().count())
					.isZero();
			});
		}
	}

	private List<Object> beginAndCountMarks(Lease lease) {
		return inTransaction(() -> List
			.of(statement("worker/recording/begin-handler-transaction").with(lease).run().value("has_lease"), tags()));
	}

	private Object tags() {
		return select("select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()").value();
	}

	private Object mayWriteStep(Lease lease) {
		return select("select workhorse.may_write_step(?, ?)", lease.jobId(), lease.fence()).value();
	}

}
