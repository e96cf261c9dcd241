package dev.workhorse.internal.operations.attention;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.view.LingeringHandler;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Stops hanging handlers whose jobs are locked, from a node that sends no notifications.
 */
@Tag(Kind.EXHAUSTIVE)
class LockedAbortsIntegrationTests extends AbstractProviderTests {

	private final ExecutorService callers = Executors.newCachedThreadPool();

	private final List<Connection> strangers = new ArrayList<>();

	@AfterEach
	void endOtherSessions() throws SQLException {
		for (Connection stranger : this.strangers) {
			stranger.close();
		}
		this.callers.shutdown();
	}

	@ParameterizedTest
	@CsvSource({ "true, latest", "false, latest", "true, dedupeKey", "false, dependent", "false, cancel" })
	void abortEndsAHandlerThatHasLockedItsOwnJob(boolean transactional, String call) {
		start(2, inTransaction(transactional, (value, job) -> {
			switch (call) {
				case "latest" -> invoke("acme");
				case "dedupeKey" -> this.web.conductor().invoke("mail", "acme", InvokeOptions.dedupeKey("acme"));
				case "dependent" ->
					this.web.queue().enqueue("report", "x", EnqueueOptions.defaults().after(job.jobId()));
				default -> this.jobs.cancel(job.jobId(), ADA);
			}
			return send(value);
		}));
		List<UUID> ids = hang(1, List.of(invoke("acme")));
		this.jobs.pause("default", ADA);

		withHeartbeats(() -> abort(ids.get(0)));

		assertReadyWithoutAnAttempt(ids);
		assertThat(this.database.count("job")).isOne();
		assertThat(this.jobs.lingeringHandlers()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void handlersThatWaitInSqlLoseNoAttempt(boolean transactional) throws SQLException {
		Connection analyst = stranger("select pg_advisory_xact_lock(7)");
		start((node) -> node.workOn("default", 3).pauseAfterFailures("default", 1),
				inTransaction(transactional, (key, job) -> {
					invoke(key);
					return waitInSql();
				}));
		List<UUID> ids = List.of(invoke("a"), invoke("b"), invoke("c"));
		this.fleet.work();
		this.database.awaitLockWaiters(3);
		this.jobs.pause("default", ADA);

		assertThat(withHeartbeats(() -> apply(BulkAction.abort(), ids)).applied()).isEqualTo(3);

		Polling.await().until(() -> this.jobs.lingeringHandlers().isEmpty());
		assertReadyWithoutAnAttempt(ids);
		assertThat(this.jobs.timeline(ids.get(2))).extracting(TimelineEntry::by).contains("ada");
		assertThat(node().parts().pauses().breaker("default").isFullyClosed()).isTrue();
		assertThat(analyst.isValid(0)).isTrue();
	}

	// Only the first eight jobs of a batch tag its transaction.
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void otherJobsOfABatchLoseNoAttempt(boolean transactional) throws SQLException {
		stranger("select pg_advisory_xact_lock(7)");
		List<UUID> ids = IntStream.range(0, 10).mapToObj((key) -> invoke("k" + key)).toList();
		AtomicReference<UUID> last = new AtomicReference<>();
		HandlerDefinition batch = HandlerDefinition.ofBatch("mail", String.class, 10, (items) -> transact(() -> {
			last.set(items.get(9).context().jobId());
			items.get(9).context().checkpoint("render", Integer.class, () -> 1);
			if (transactional) {
				invoke(items.get(9).payload());
			}
			return waitInSql();
		})).maxAttempts(1);
		start(1, (transactional) ? batch.inTransaction() : batch);
		this.database.awaitLockWaiters(1);
		this.jobs.pause("default", ADA);

		assertThat(withHeartbeats(() -> abort(last.get()))).isOne();

		assertReadyWithoutAnAttempt(ids);
		assertThat(this.database.count("checkpoint")).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void interruptCancelsTheJobAndSparesItsNeighbour(boolean transactional) {
		start(2, lockingItsOwnJob(transactional));
		List<UUID> ids = hang(2, List.of(invoke("a"), invoke("b")));

		this.fleet.pass(BEAT.multipliedBy(4));
		assertThat(withHeartbeats(() -> this.jobs.cancelAndInterrupt(ids.get(0), ADA)))
			.isEqualTo(CancelOutcome.REQUESTED);

		this.fleet.workUntil(() -> state(ids.get(0)) == JobState.CANCELLED);
		assertThat(state(ids.get(1))).isEqualTo(JobState.RUNNING);
		assertThat(this.database.jdbc().queryForList("select from workhorse.job_run for update skip locked")).isEmpty();
	}

	@Test
	void interruptLetsAHandlerCommitWithinItsLease() {
		CountDownLatch answer = new CountDownLatch(1);
		start(1, inTransaction(true, (key, job) -> {
			this.begun.add(invoke(key).toString());
			return this.fleet.blockIn(() -> answer.await(10, TimeUnit.MINUTES));
		}));
		UUID id = invoke("acme");
		this.fleet.workUntil(() -> this.begun.size() == 1);
		this.jobs.pause("default", ADA);
		CompletableFuture<CancelOutcome> cancel = call(() -> this.jobs.cancelAndInterrupt(id, ADA));
		awaitTriesToLock();
		Loops.advance(Duration.ofSeconds(5), List.of());
		awaitTriesToLock();
		node().heartbeat();
		answer.countDown();
		assertThat(cancel.join()).isEqualTo(CancelOutcome.ALREADY_FINISHED);
		assertThat(state(id)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void abortWaitsForAStrangerWithinTheLease() throws SQLException {
		start(1, this.mail);
		UUID id = hang(1, enqueue(1)).get(0);
		Connection analyst = lockRun(id);
		CompletableFuture<Long> abort = askNodes(() -> abort(id));
		Loops.advance(Duration.ofSeconds(16), List.of());
		awaitTriesToLock();
		analyst.commit();
		assertThat(abort.join()).isOne();
	}

	@Test
	void plainCancelLeavesTheTransactionAloneUntilAnAbortEndsIt() {
		start(1, lockingItsOwnJob(true));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);
		CompletableFuture<CancelOutcome> cancel = call(() -> this.jobs.cancel(id, ADA));
		this.database.awaitLockWaiters(1);
		this.fleet.pass(BEAT);
		assertThat(cancel).isNotDone();

		assertThat(withHeartbeats(() -> abort(id))).isOne();

		Polling.await().until(cancel::isDone);
		assertThat(state(id)).isEqualTo(JobState.CANCELLED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void timeoutIsRecordedAlthoughTheHandlerHasLockedItsJob(boolean transactional) {
		start(1, lockingItsOwnJob(transactional).executionTimeout(Duration.ofHours(1)));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);

		node().advance(Duration.ofHours(1));
		this.fleet.pass(BEAT);

		this.fleet.workUntil(() -> state(id) == JobState.FAILED);
		assertThat(this.jobs.lingeringHandlers()).extracting(LingeringHandler::cause).containsExactly("timed-out");
	}

	@Test
	void callerThatHasLockedTheJobAndWaitsForTheHandlerCommits() {
		start(1, inTransaction(true, (value, job) -> waitInSql() + send(value)));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);
		CompletableFuture<UUID> request = call(() -> transact(() -> {
			UUID next = invoke("acme");
			waitInSql();
			return next;
		}));
		this.database.awaitLockWaiters(1);

		assertThat(withHeartbeats(() -> abort(id))).isOne();

		assertThat(this.jobs.find(request.join())).isPresent();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void abortWaitsForAStrangerBeyondTheLease(boolean inCallerTransaction) throws SQLException {
		start(2, this.mail);
		List<UUID> ids = hang(2, enqueue(2));
		// An abort goes newest first, so the locked job comes last.
		Connection analyst = lockRun(ids.get(0));
		ThrowingSupplier<BulkProgress> action = () -> apply(BulkAction.abort(), ids);

		CompletableFuture<BulkProgress> abort = call(() -> (inCallerTransaction) ? transact(action) : action.get());
		skipUntilWaitingInDatabase(abort);

		assertThat(state(ids.get(1))).isEqualTo((inCallerTransaction) ? JobState.RUNNING : JobState.READY);
		analyst.commit();
		assertThat(abort.join()).returns(2L, BulkProgress::applied).returns(0L, BulkProgress::skipped);
	}

	@Test
	void interruptThatWaitsForAStrangerLetsTheHandlerCommit() throws SQLException {
		CountDownLatch answer = new CountDownLatch(1);
		start(1, inTransaction(true, (key, job) -> {
			this.begun.add(key);
			return this.fleet.blockIn(() -> answer.await(10, TimeUnit.MINUTES));
		}));
		UUID id = invoke("acme");
		this.fleet.workUntil(() -> this.begun.size() == 1);
		Connection analyst = stranger("select from workhorse.job for no key update");
		CompletableFuture<CancelOutcome> cancel = call(() -> this.jobs.cancelAndInterrupt(id, ADA));
		awaitTriesToLock();
		Loops.advance(Duration.ofSeconds(2).plus(BEAT.multipliedBy(3)), List.of());
		Polling.await("the request to the node").until(this::areNodesAsked);

		node().heartbeat();
		skipUntilWaitingInDatabase(cancel);
		answer.countDown();

		Polling.await("the commit").until(() -> state(id) != JobState.RUNNING);
		analyst.commit();
		assertThat(cancel.join()).isEqualTo(CancelOutcome.ALREADY_FINISHED);
		assertThat(state(id)).isEqualTo(JobState.SUCCEEDED);
	}

	@ParameterizedTest
	@CsvSource({ "lock_timeout, true", "lock_timeout, false", "statement_timeout, true" })
	void interruptFailsAtTheCallersLimitAndLetsTheHandlerCommit(String limit, boolean byStranger) throws SQLException {
		CountDownLatch answer = new CountDownLatch(1);
		start(1, inTransaction(true, (key, job) -> {
			this.begun.add(invoke((byStranger) ? "other" : key).toString());
			return this.fleet.blockIn(() -> answer.await(10, TimeUnit.MINUTES));
		}));
		UUID id = invoke("acme");
		this.fleet.workUntil(() -> this.begun.size() == 1);
		this.jobs.pause("default", ADA);
		Connection analyst = (byStranger) ? lockRun(id) : stranger("select 1");

		CompletableFuture<CancelOutcome> cancel = call(
				() -> withSetting(limit + " = '200ms'", () -> this.jobs.cancelAndInterrupt(id, ADA)));

		Polling.await("the caller's limit").until(() -> cancel.isDone() || areNodesAsked());
		assertThat(cancel).isDone();
		assertThatThrownBy(cancel::join).rootCause().hasMessageContaining(limit.replace('_', ' '));
		analyst.commit();
		answer.countDown();
		this.fleet.workUntil(() -> state(id) == JobState.SUCCEEDED);
	}

	@Test
	void interruptGetsPastTheHandlersLockWithinALongLimit() {
		start(1, lockingItsOwnJob(true));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);
		this.fleet.pass(BEAT.multipliedBy(4));

		assertThat(
				withHeartbeats(() -> withSetting("lock_timeout = '1min'", () -> this.jobs.cancelAndInterrupt(id, ADA))))
			.isEqualTo(CancelOutcome.REQUESTED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "statement_timeout = '30s'", "lock_timeout = '30s'" })
	void interruptWaitsForAWholeLeaseUnderTheLimitOfTheManual(String limit) {
		start(1, lockingItsOwnJob(true));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);

		CompletableFuture<CancelOutcome> cancel = call(
				() -> withSetting(limit, () -> this.jobs.cancelAndInterrupt(id, ADA)));
		awaitTriesToLock();
		Loops.advance(Duration.ofSeconds(2).plus(BEAT.multipliedBy(3)), List.of());
		Polling.await("the request to the node").until(this::areNodesAsked);
		node().heartbeat();

		assertThat(cancel.join()).isEqualTo(CancelOutcome.REQUESTED);
	}

	@Test
	void abortGetsPastTheHandlersLockDespiteAShortLimit() {
		start(1, lockingItsOwnJob(true));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);

		assertThat(withHeartbeats(() -> withSetting("lock_timeout = '2s'", () -> abort(id)))).isOne();
	}

	@Test
	void connectionThatTheHandlerHasGivenBackIsSpared() throws SQLException {
		try (Connection shared = this.database.database().newConnection()) {
			SingleConnectionDataSource pool = new SingleConnectionDataSource(shared, true);
			Workhorse application = Workhorse.builder(pool).build();
			start(1, handler("mail", (key, job) -> {
				new TransactionTemplate(new DataSourceTransactionManager(pool))
					.execute((status) -> application.jobs().pause("unserved", ADA));
				return transact(() -> List.of(invoke(key), send(key)));
			}));
			UUID id = hang(1, List.of(invoke("acme"))).get(0);

			assertThat(withHeartbeats(() -> abort(id))).isOne();

			assertThat(shared.isValid(0)).isTrue();
		}
	}

	@Test
	void twoAbortsOfOneJobDoNotBlockEachOther() {
		start(1, lockingItsOwnJob(true));
		UUID id = hang(1, List.of(invoke("acme"))).get(0);

		CompletableFuture<Long> first = askNodes(() -> abort(id));

		assertThat(withHeartbeats(() -> abort(id)) + first.join()).isOne();
	}

	@Test
	void handlerThatReturnsDuringTheAbortGivesUpItsCommit() {
		CountDownLatch answer = new CountDownLatch(1);
		start(1, inTransaction(true, (key, job) -> {
			this.begun.add(invoke(key).toString());
			return this.fleet.blockIn(() -> answer.await(10, TimeUnit.MINUTES));
		}));
		UUID id = invoke("acme");
		this.fleet.workUntil(() -> this.begun.size() == 1);
		this.jobs.pause("default", ADA);
		CompletableFuture<Long> abort = askNodes(() -> abort(id));

		answer.countDown();

		assertThat(abort.join()).isOne();
		assertReadyWithoutAnAttempt(List.of(id));
	}

	@Test
	void prefetchedJobWhoseStartNoHeartbeatCanStoreIsAbortedAfterALease() {
		start(1, inTransaction(true, (key, job) -> {
			stranger("update workhorse.job_run set ahead = true; commit");
			invoke(key);
			return send(key);
		}));
		UUID id = invoke("acme");
		this.fleet.workUntil(() -> this.provider.waiting() == 1);
		this.fleet.pass(BEAT.multipliedBy(4));

		assertThat(withHeartbeats(() -> abort(id))).isOne();
	}

	private HandlerDefinition lockingItsOwnJob(boolean transactional) {
		return inTransaction(transactional, (key, job) -> {
			invoke(key);
			return send(key);
		});
	}

	// Without "transactional", the handler begins a transaction as @Transactional would.
	private HandlerDefinition inTransaction(boolean transactional, Handler<String> handler) {
		return ((transactional) ? handler("mail", handler).inTransaction()
				: handler("mail", (value, job) -> transact(() -> handler.handle(value, job))))
			.maxAttempts(1);
	}

	private <T> T transact(ThrowingSupplier<T> work) {
		return this.database.transaction().execute((status) -> work.get());
	}

	private <T> T withSetting(String setting, Supplier<T> work) {
		return transact(() -> {
			this.database.jdbc().execute("set local " + setting);
			return work.get();
		});
	}

	private UUID invoke(String key) {
		return this.web.conductor().invoke("mail", key, InvokeOptions.latest(key));
	}

	private int waitInSql() throws Exception {
		return this.fleet.blockIn(() -> this.database.jdbc().queryForList("select pg_advisory_xact_lock(7)").size());
	}

	private Connection lockRun(UUID id) throws SQLException {
		return stranger("select from workhorse.job_run where job_id = '%s' for update".formatted(id));
	}

	private Connection stranger(String sql) throws SQLException {
		Connection connection = this.database.database().newConnection();
		this.strangers.add(connection);
		connection.setAutoCommit(false);
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		return connection;
	}

	private <T> CompletableFuture<T> call(Supplier<T> action) {
		return CompletableFuture.supplyAsync(action, this.callers);
	}

	// Each failed try releases its savepoint. The first one seen may have begun long ago.
	private void awaitTriesToLock() {
		Set<String> tries = new HashSet<>();
		Polling.await("three tries to lock the job").until(() -> {
			tries.addAll(this.database.jdbc().queryForList("""
					select cast(query_start as text) from pg_stat_activity
					where datname = current_database() and query ilike 'release savepoint%'""", String.class));
			return tries.size() >= 3;
		});
	}

	// Starts an action, and skips its grace period.
	private <T> CompletableFuture<T> askNodes(Supplier<T> action) {
		CompletableFuture<T> result = call(action);
		Waits.ABORT.skipUntil(() -> result.isDone() || areNodesAsked());
		return result;
	}

	private boolean areNodesAsked() {
		return this.database.jdbc().queryForObject("""
				select count(*) > 0 from pg_locks join pg_database on pg_database.oid = database
				where datname = current_database() and locktype = 'advisory' and mode = 'ExclusiveLock'
				  and objid <> 7""", Boolean.class);
	}

	private void skipUntilWaitingInDatabase(CompletableFuture<?> action) {
		Polling.await("a wait in the database").until(() -> {
			Loops.advance(BEAT, List.of());
			return action.isDone() || this.database.jdbc().queryForObject("""
					select count(*) > 0 from pg_stat_activity
					where datname = current_database() and wait_event_type = 'Lock'""", Boolean.class);
		});
		assertThat(action).isNotDone();
	}

	private <T> T withHeartbeats(Supplier<T> action) {
		CompletableFuture<T> result = askNodes(action);
		Polling.await("the action").until(() -> {
			node().heartbeat();
			return result.isDone();
		});
		return result.join();
	}

	private Loops node() {
		return Loops.of(this.fleet.nodes().get(0));
	}

	private JobState state(UUID id) {
		return this.jobs.find(id).orElseThrow().state();
	}

	private void assertReadyWithoutAnAttempt(List<UUID> ids) {
		Polling.await("the results").until(() -> node().parts().owned().all().isEmpty());
		assertThat(ids)
			.allSatisfy((id) -> assertThat(this.jobs.find(id).orElseThrow()).returns(JobState.READY, JobDetails::state)
				.returns(0, JobDetails::attempt));
	}

}
