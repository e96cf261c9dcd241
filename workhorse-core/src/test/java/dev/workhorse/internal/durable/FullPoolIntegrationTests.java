package dev.workhorse.internal.durable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for effects while the pool that the worker shares with its handlers is full.
 */
@Tag(Kind.EXHAUSTIVE)
class FullPoolIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Nodes nodes = new Nodes(database);

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final String type = database.unique("order");

	/** The connections that requests of the application hold. */
	private final List<Connection> requests = new CopyOnWriteArrayList<>();

	private final List<Long> charged = new CopyOnWriteArrayList<>();

	private final AtomicInteger runs = new AtomicInteger();

	@BeforeAll
	static void createTable() {
		database.jdbc().execute("create table purchase (id bigint generated always as identity, job_id uuid)");
	}

	@AfterEach
	void close() throws SQLException {
		endRequests();
		this.nodes.close();
		this.pool.close();
	}

	@Test
	void workerCommitsTheOrderThatItHasCharged() {
		startWorker(4, 1, (payload, job) -> orderAndCharge(job, 2));
		UUID id = enqueue();
		Waits.EFFECT.skipUntil(() -> this.nodes.job(id).state().isFinished());
		assertChargedItsOrder(id);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void manualRunCommitsTheOrderThatItHasCharged(int connections) {
		assertChargedItsOrder(run(connections, transactional((job) -> orderAndCharge(job, connections - 1))));
	}

	@Test
	void handlerWithASecondTransactionGetsBothConnectionsOfItsPool() {
		UUID id = enqueue();
		startManually(2, transactional((job) -> {
			requiresNew(() -> this.jdbc.execute("select 1"));
			orderAndCharge(job, 0);
			requiresNew(() -> this.jdbc.execute("select 1"));
		})).run(id);
		assertChargedItsOrder(id);
	}

	@Test
	void effectInASecondTransactionRollsNothingBackAndLocksNothing() {
		assertChargedItsOrder(run(2, transactional((job) -> {
			long order = order(job);
			requiresNew(() -> {
				charge(job, order);
				database.jdbc().execute(lockRun(job) + " nowait");
			});
		})));
	}

	@Test
	void secondTransactionDoesNotWaitForALockOfTheSuspendedOne() {
		UUID id = run(2, transactional((job) -> {
			this.runs.incrementAndGet();
			this.jdbc.execute(lockRun(job));
			requiresNew(() -> charge(job, 1));
		}));
		assertThat(this.nodes.job(id).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.runs).hasValue(2);
		assertThat(this.charged).hasSize(1);
	}

	@Test
	void threeEffectsOnOneConnectionEachBeginAfterTheLastIsStored() {
		List<Integer> stored = new CopyOnWriteArrayList<>();
		UUID id = run(1, transactional((job) -> List.of("reserve", "charge", "ship")
			.forEach((step) -> job.effect(step, Boolean.class, () -> stored.add(storedEffects())))));
		assertThat(this.nodes.job(id).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(stored).containsExactly(0, 1, 2);
	}

	@Test
	void effectOfTheNextItemBeginsAfterTheLastIsStored() {
		List<Integer> stored = new CopyOnWriteArrayList<>();
		enqueue();
		run(1, HandlerDefinition
			.ofBatch(this.type, String.class, 2, (items) -> items
				.forEach((item) -> item.context().effect("charge", Boolean.class, () -> stored.add(storedEffects()))))
			.inTransaction());
		assertThat(stored).containsExactly(0, 1);
	}

	@Test
	void transactionOfTheHandlerItselfRollsBack() {
		UUID id = run(1, HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			this.runs.incrementAndGet();
			requiresNew(() -> charge(job, 1));
			return null;
		}));
		assertThat(this.nodes.job(id).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.runs).hasValue(2);
		assertThat(this.charged).hasSize(1);
	}

	@Test
	void handlerThatHasLostItsLeaseDoesNotContinue() {
		run(1, transactional((job) -> {
			job.effect("charge", Integer.class, () -> database.jdbc()
				.update("update workhorse.job_run set fence = fence + 1 where job_id = ?", job.jobId()));
			this.runs.incrementAndGet();
		}));
		assertThat(this.runs).hasValue(0);
	}

	@Test
	void failureHandlerSeesTheEffectAndCommitsItsRefund() {
		List<Integer> stored = new CopyOnWriteArrayList<>();
		HandlerDefinition refund = transactional((job) -> {
			stored.add(storedEffects());
			orderAndCharge(job, 0);
			job.failure().compensated();
		}).asFailureHandler();
		UUID id = run(1, transactional((job) -> {
			job.effect("reserve", Boolean.class, () -> true);
			throw new IllegalStateException("The carrier is down");
		}), refund);
		assertThat(stored).containsExactly(1);
		assertThat(this.nodes.job(id).isCompensated()).isTrue();
		assertChargedItsOrder(this.nodes.job(id).failureJob());
	}

	@Test
	void effectsAreStoredOnceAConnectionIsFreeAlthoughTheirHandlersHaveContinued() throws SQLException {
		CountDownLatch begun = new CountDownLatch(2);
		CountDownLatch full = new CountDownLatch(1);
		CountDownLatch end = new CountDownLatch(1);
		startWorker(4, 2, (payload, job) -> {
			begun.countDown();
			full.await();
			charge(job, 1);
			this.runs.incrementAndGet();
			end.await();
			return null;
		});
		enqueue();
		enqueue();
		Polling.await("both handlers").until(() -> begun.getCount() == 0);
		// The second request gets the connection that the listener gives up after a
		// second.
		beginRequests(2);
		full.countDown();
		Waits.EFFECT.skipUntil(() -> this.runs.get() == 2);
		assertThat(storedEffects()).isZero();
		endRequests();
		Polling.await("both effects").until(() -> storedEffects() == 2);
		end.countDown();
	}

	@Test
	void effectIsStoredWhileItsHandlerContinuesAlthoughThePoolHasTimedOut() {
		TimingOutPool pool = new TimingOutPool();
		UUID id = enqueue();
		Workhorse node = pool.startManually((job) -> {
			orderAndCharge(job, 0);
			int requests = pool.effectRequests.get();
			Polling.await("two more timeouts").until(() -> pool.effectRequests.get() >= requests + 2);
			pool.full.set(false);
			Polling.await("the effect").until(() -> storedEffects() == 1);
		});
		Waits.EFFECT.skipDuring(() -> node.run(id));
		assertChargedItsOrder(id);
	}

	@Test
	void effectNeedsNoFurtherConnectionOnceItsHandlerHasCommitted() {
		TimingOutPool pool = new TimingOutPool();
		Workhorse node = pool.startManually((job) -> orderAndCharge(job, 0));
		Waits.EFFECT.skipDuring(() -> node.run(enqueue()));
		// All effects share one thread, so any retry for the first job comes before the
		// second job's retry.
		int requests = pool.effectRequests.get();
		CompletableFuture<?> second = CompletableFuture.runAsync(() -> node.run(enqueue()));
		Polling.await("a timeout of the second effect")
			.until(() -> this.charged.size() == 2 && pool.effectRequests.get() > requests);
		pool.full.set(false);
		second.join();
		assertThat(pool.effectConnections).hasValueLessThanOrEqualTo(1);
	}

	@Test
	void handlerThatSwallowsItsRollbackLeavesTheCallersTransactionAlone() {
		UUID id = enqueue();
		Workhorse node = startManually(1, HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			Throwable unused = catchThrowable(() -> requiresNew(() -> charge(job, 1)));
			return null;
		}));
		TransactionTemplate caller = new TransactionTemplate(new JdbcTransactionManager(database.dataSource()));
		Waits.EFFECT.skipDuring(() -> caller.executeWithoutResult((status) -> node.run(id)));
		assertThat(this.nodes.job(id).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.charged).hasSize(1);
	}

	private long orderAndCharge(JobContext job, int requests) {
		long order = order(job);
		return job.effect("charge", Long.class, () -> {
			this.charged.add(order);
			beginRequests(requests);
			return order;
		});
	}

	private long order(JobContext job) {
		this.runs.incrementAndGet();
		return job.checkpoint("order", Long.class, () -> this.jdbc
			.queryForObject("insert into purchase (job_id) values (?) returning id", Long.class, job.jobId()));
	}

	private void charge(JobContext job, long order) {
		job.effect("charge", Boolean.class, () -> this.charged.add(order));
	}

	private void assertChargedItsOrder(UUID id) {
		assertThat(this.nodes.job(id).state()).as("%s", this.nodes.job(id).errors()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.charged).hasSize(1)
			.isEqualTo(database.jdbc().queryForList("select id from purchase where job_id = ?", Long.class, id));
		assertThat(this.runs).hasValue(1);
		assertThat(database.jdbc()
			.queryForList("select name from workhorse.checkpoint where job_id = ?", String.class, id))
			.containsExactlyInAnyOrder("order", "charge");
	}

	private int storedEffects() {
		return database.jdbc().queryForObject("""
				select count(*)
				from workhorse.checkpoint
				join workhorse.job on job.id = checkpoint.job_id
				where job.type = ?
				""", Integer.class, this.type);
	}

	private static String lockRun(JobContext job) {
		return "select from workhorse.job_run where job_id = '%s' for update".formatted(job.jobId());
	}

	private void beginRequests(int count) throws SQLException {
		while (this.requests.size() < count) {
			this.requests.add(this.pool.getConnection());
		}
	}

	private void endRequests() throws SQLException {
		for (Connection request : this.requests) {
			request.close();
		}
	}

	private void requiresNew(Runnable work) {
		TransactionTemplate template = new TransactionTemplate(new JdbcTransactionManager(this.pool));
		template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		template.executeWithoutResult((status) -> work.run());
	}

	private HandlerDefinition transactional(Consumer<JobContext> work) {
		return HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			work.accept(job);
			return null;
		}).inTransaction();
	}

	private UUID run(int connections, HandlerDefinition... handlers) {
		UUID id = enqueue();
		Workhorse node = startManually(connections, handlers);
		Waits.EFFECT.skipDuring(() -> Nodes.runDue(node));
		return id;
	}

	private Workhorse startManually(int connections, HandlerDefinition... handlers) {
		return this.nodes.start(poolOf(connections),
				(builder) -> builder.manual().workOn(this.type, 1).handlers(() -> List.of(handlers)));
	}

	/**
	 * Start a worker, and wait until it has taken one connection to listen on.
	 */
	private void startWorker(int connections, int slots, Handler<String> handler) {
		Workhorse node = this.nodes.start(poolOf(connections), (builder) -> builder.workOn(this.type, slots)
			.handler(HandlerDefinition.of(this.type, String.class, handler).inTransaction()));
		Polling.await("the listener").until(() -> Internals.of(node).workerStatus().listening());
	}

	private HikariDataSource poolOf(int connections) {
		this.pool.setJdbcUrl(database.database().jdbcUrl());
		this.pool.setMaximumPoolSize(connections);
		this.pool.setConnectionTimeout(Polling.TIMEOUT.toMillis());
		return this.pool;
	}

	private UUID enqueue() {
		return database.queue().enqueue(this.type, "x", EnqueueOptions.defaults().queue(this.type).maxAttempts(1));
	}

	/**
	 * A pool that gives the thread that stores effects no connection while it is full.
	 */
	private final class TimingOutPool extends DelegatingDataSource {

		private final AtomicBoolean full = new AtomicBoolean(true);

		private final AtomicInteger effectRequests = new AtomicInteger();

		private final AtomicInteger effectConnections = new AtomicInteger();

		TimingOutPool() {
			super(poolOf(3));
		}

		Workhorse startManually(Consumer<JobContext> work) {
			FullPoolIntegrationTests.this.jdbc.setDataSource(this);
			return FullPoolIntegrationTests.this.nodes.start(this,
					(builder) -> builder.manual()
						.workOn(FullPoolIntegrationTests.this.type, 1)
						.handler(transactional(work)));
		}

		@Override
		public Connection getConnection() throws SQLException {
			if (Thread.currentThread().getName().equals("workhorse-effects")) {
				boolean timesOut = this.full.get();
				this.effectRequests.incrementAndGet();
				if (timesOut) {
					throw new SQLTransientConnectionException("Connection is not available");
				}
				this.effectConnections.incrementAndGet();
			}
			return super.getConnection();
		}

	}

}
