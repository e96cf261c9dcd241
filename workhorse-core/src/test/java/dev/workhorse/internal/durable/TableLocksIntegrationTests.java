package dev.workhorse.internal.durable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * A statement that needs a whole table begins while a handler is in its first effect. The
 * handler rolls back only if its transaction keeps that effect from being stored.
 */
@Tag(Kind.EXHAUSTIVE)
class TableLocksIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private static final String VACUUM = "vacuum full workhorse.job_run";

	private static final String OTHER_SESSION = "table-locks";

	private static final String SLOW_EFFECTS = "select pg_advisory_xact_lock(17)";

	@AutoClose
	private final Logs logs = new Logs();

	private final Nodes nodes = new Nodes(database);

	private final TcpProxy network = TcpProxy.inFrontOf(database.database().jdbcUrl());

	private final HikariDataSource pool = database.database().newDataSource((config) -> {
		config.setJdbcUrl(this.network.jdbcUrl(config.getJdbcUrl()));
		config.setMinimumIdle(0);
	});

	/** How often the handler has begun to look for a table lock. */
	private final AtomicInteger checks = new AtomicInteger();

	private DataSource application = StatementCounter.on(this.pool, (sql) -> {
		if (sql.contains("then pg_backend_pid()")) {
			this.checks.incrementAndGet();
		}
	}).dataSource();

	private final String type = database.unique("order");

	private final List<UUID> charges = new CopyOnWriteArrayList<>();

	private final AtomicInteger runs = new AtomicInteger();

	private final CompletableFuture<Void> inEffect = new CompletableFuture<>();

	private final CompletableFuture<Void> effectMayEnd = new CompletableFuture<>();

	private final List<UUID> ids = new ArrayList<>();

	private CompletableFuture<?> otherSession = new CompletableFuture<>();

	@BeforeAll
	static void createTables() {
		database.turnAutovacuumOff();
		database.builder().schema("other").build().prepareSchema();
		database.jdbc().execute("""
				create table booking (job_id uuid);
				create table checkpoint ();
				create table other.checkpoint_102008 ();
				create function slow() returns trigger language plpgsql
				as 'begin perform pg_advisory_xact_lock_shared(17); return new; end';
				create trigger slow before insert on workhorse.checkpoint for each row execute function slow()""");
	}

	@AfterEach
	void close() {
		this.effectMayEnd.complete(null);
		endOtherSession();
		this.network.heal();
		this.nodes.close();
		this.pool.close();
		this.network.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { VACUUM, "reindex table workhorse.checkpoint", "reindex index workhorse.checkpoint_pk",
			"begin; lock table workhorse.checkpoint; commit",
			"set lock_timeout = '10min'; alter table workhorse.job_run alter worker drop default",
			// The effect's write waits for a lock that the migration already has.
			"begin; lock table workhorse.job_run in exclusive mode; lock table booking; commit" })
	void transactionalHandlerRollsBackAndKeepsItsEffect(String statement) {
		startUntilEffect(single(this::order).inTransaction(), 1);
		assertRollsBackFor(statement);
		assertThat(this.logs.containing("rolls back and runs again")).singleElement()
			.asString()
			.contains("vacuum full");
	}

	@ParameterizedTest
	@EnumSource
	void everyFormOfTransactionRollsBack(Form form) {
		startUntilEffect(define(form), form.jobs);
		// A transaction that Workhorse has not begun has only read the steps.
		assertRollsBackFor(form.tagged ? VACUUM : "vacuum full workhorse.checkpoint");
	}

	@ParameterizedTest
	@EnumSource(names = { "TRANSACTIONAL", "LAST_ITEM_OF_TRANSACTIONAL_BATCH" })
	void transactionIsFoundByItsTagAloneOnCitus(Form form) {
		whileCitusSeemsInstalled(() -> {
			startUntilEffect(define(form), form.jobs);
			assertRollsBackFor(VACUUM);
		});
	}

	@Test
	void processIdOfTheCoordinatorIsNotTrustedOnCitus() {
		whileCitusSeemsInstalled(() -> {
			startUntilEffect(define(Form.OWN_TRANSACTION), 1);
			beginAndAwaitItsLockWait("vacuum full workhorse.checkpoint");
			endEffectAndAwaitTwoChecks();
			endOtherSession();
			assertNoRollback();
		});
	}

	// The effects of another store may be ahead of this one on the writer's thread.
	@ParameterizedTest
	@CsvSource({ "job_run, reindex index other.job_run_pk", "job_failure, vacuum full other.job_failure",
			"checkpoint_102008, vacuum full other.checkpoint_102008" })
	void handlerRollsBackForATableIndexOrShardOfAnyStore(String table, String statement) throws SQLException {
		startUntilEffect(single((job) -> {
			jdbc().execute("select from other." + table);
			order(job);
		}).inTransaction(), 1);
		try (Connection slow = holding(SLOW_EFFECTS)) {
			beginAndAwaitItsLockWait(statement);
			this.effectMayEnd.complete(null);
			Waits.EFFECT.skipUntil(this.otherSession::isDone);
			slow.rollback();
		}
		assertEachOrderIsChargedAndBookedOnce();
	}

	@Test
	void migrationThatGivesUpItsLockRollsNothingBack() {
		startUntilEffect(single(this::order).inTransaction(), 1);
		beginAndAwaitItsLockWait("set lock_timeout = '10s'; alter table workhorse.job_run alter worker drop default");
		this.effectMayEnd.complete(null);
		assertThatRuntimeException().isThrownBy(this.otherSession::join).withMessageContaining("lock timeout");
		assertNoRollback();
	}

	@Test
	void handlerWaitsForATableLockThatItDoesNotBlock() throws SQLException {
		startUntilEffect(define(Form.OWN_TRANSACTION), 1);
		try (Connection report = holding("select from workhorse.job_run")) {
			beginAndAwaitItsLockWait(VACUUM);
			endEffectAndAwaitTwoChecks();
			report.rollback();
		}
		assertNoRollback();
	}

	@ParameterizedTest
	@ValueSource(strings = { "alter table booking alter job_id drop default", "vacuum full public.checkpoint",
			"vacuum full workhorse.job_wait" })
	void slowEffectRollsNothingBackIfTheHandlerBlocksAnotherTable(String statement) throws SQLException {
		startUntilEffect(single((job) -> {
			jdbc().execute("select from public.checkpoint");
			order(job);
		}).inTransaction(), 1);
		try (Connection slow = holding(SLOW_EFFECTS)) {
			beginAndAwaitItsLockWait(statement);
			endEffectAndAwaitTwoChecks();
			slow.rollback();
		}
		assertNoRollback();
	}

	@Test
	void checkLeavesNoLockAndNoSettingInTheTransaction() throws SQLException {
		List<Object> traces = new CopyOnWriteArrayList<>();
		startUntilEffect(single((job) -> {
			order(job);
			traces.add(jdbc().queryForObject("show enable_seqscan", String.class));
			traces.addAll(jdbc().queryForList(
					"select mode from pg_locks where pid = pg_backend_pid() and relation = 'pg_index'::regclass"));
		}).inTransaction(), 1);
		waitOutASlowEffect();
		assertThat(traces).containsExactly("on");
	}

	@Test
	void roleThatMayNotSeeLocksKeepsItsTransaction() throws SQLException {
		database.jdbc().execute("revoke execute on function pg_lock_status from public");
		try {
			startUntilEffect(single((job) -> transaction(TransactionDefinition.PROPAGATION_REQUIRED, () -> {
				book(job);
				jdbc().execute("set local role pg_read_all_data");
				charge(job);
			})), 1);
			waitOutASlowEffect();
		}
		finally {
			database.jdbc().execute("grant execute on function pg_lock_status to public");
		}
	}

	@Test
	void unusedSuspendedTransactionGetsNoConnection() throws SQLException {
		AtomicInteger connections = new AtomicInteger();
		List<Integer> taken = new CopyOnWriteArrayList<>();
		this.application = new LazyConnectionDataSourceProxy(new DelegatingDataSource(this.application) {

			@Override
			public Connection getConnection() throws SQLException {
				connections.incrementAndGet();
				return super.getConnection();
			}

		});
		startUntilEffect(single((job) -> transaction(TransactionDefinition.PROPAGATION_REQUIRED,
				() -> transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW, () -> {
					book(job);
					int before = connections.get();
					charge(job);
					taken.add(connections.get() - before);
				}))), 1);
		waitOutASlowEffect();
		assertThat(taken).containsExactly(0);
	}

	@ParameterizedTest
	@EnumSource(names = { "TRANSACTIONAL", "OWN_TRANSACTION" })
	void connectionThatBreaksDuringTheCheckCostsNoAttempt(Form form) throws SQLException {
		startUntilEffect(define(form), 1);
		try (Connection slow = holding(SLOW_EFFECTS)) {
			this.network.stall();
			this.effectMayEnd.complete(null);
			Waits.EFFECT.skipUntil(this::isChecking);
			// as a socket timeout of the application's pool would
			this.network.cut();
			this.pool.getHikariPoolMXBean().softEvictConnections();
			this.network.heal();
			Polling.await("the end of the check").until(() -> !isChecking());
			slow.rollback();
		}
		assertEachOrderIsChargedAndBookedOnce();
	}

	@Test
	void stalledDatabaseRollsNothingBack() throws SQLException {
		startUntilEffect(define(Form.TRANSACTIONAL), 1);
		try (Connection slow = holding(SLOW_EFFECTS)) {
			this.network.stall();
			this.effectMayEnd.complete(null);
			Waits.EFFECT.skipUntil(this::isChecking);
			this.nodes.advance(Duration.ofSeconds(30));
			slow.rollback();
			this.network.heal();
		}
		assertNoRollback();
	}

	private boolean isChecking() {
		return Thread.getAllStackTraces()
			.values()
			.stream()
			.flatMap(Arrays::stream)
			.anyMatch((frame) -> frame.getClassName().equals(TableLocks.class.getName()));
	}

	private void waitOutASlowEffect() throws SQLException {
		try (Connection slow = holding(SLOW_EFFECTS)) {
			endEffectAndAwaitTwoChecks();
			slow.rollback();
		}
		assertNoRollback();
	}

	private void assertRollsBackFor(String statement) {
		beginAndAwaitItsLockWait(statement);
		this.effectMayEnd.complete(null);
		Waits.EFFECT.skipUntil(this.otherSession::isDone);
		this.otherSession.join();
		assertEachOrderIsChargedAndBookedOnce();
		assertThat(this.runs).hasValueGreaterThan(this.ids.size());
	}

	private void assertNoRollback() {
		assertEachOrderIsChargedAndBookedOnce();
		assertThat(this.runs).hasValue(1);
	}

	// Each job has only one attempt.
	private void assertEachOrderIsChargedAndBookedOnce() {
		for (UUID id : this.ids) {
			Polling.await("the end of the job").until(() -> this.nodes.job(id).state().isFinished());
			assertThat(this.nodes.job(id).state()).as("%s", this.nodes.job(id).errors()).isEqualTo(JobState.SUCCEEDED);
			assertThat(database.jdbc().queryForList("select from booking where job_id = ?", id)).hasSize(1);
		}
		assertThat(this.charges).containsExactlyInAnyOrderElementsOf(this.ids);
	}

	// The second check shows that the handler has waited on after the first.
	private void endEffectAndAwaitTwoChecks() {
		this.checks.set(0);
		this.effectMayEnd.complete(null);
		Waits.EFFECT.skipUntil(() -> this.checks.get() >= 2 || !this.logs.containing("rolls back").isEmpty());
	}

	private void startUntilEffect(HandlerDefinition handler, int jobs) {
		IntStream.range(0, jobs)
			.forEach((index) -> this.ids.add(database.queue()
				.enqueue(this.type, "x", EnqueueOptions.defaults().queue(this.type).maxAttempts(1))));
		this.nodes.start(this.application,
				(node) -> node.workerDataSource(database.dataSource()).workOn(this.type, 1).handler(handler));
		Polling.await("the effect").until(this.inEffect::isDone);
	}

	private void order(JobContext job) {
		book(job);
		charge(job);
	}

	private void book(JobContext job) {
		this.runs.incrementAndGet();
		jdbc().update("insert into booking values (?)", job.jobId());
	}

	private void charge(JobContext job) {
		job.effect("charge", Boolean.class, () -> {
			this.charges.add(job.jobId());
			if (this.charges.size() == this.ids.size()) {
				this.inEffect.complete(null);
				this.effectMayEnd.join();
			}
			return true;
		});
	}

	private HandlerDefinition define(Form form) {
		int required = TransactionDefinition.PROPAGATION_REQUIRED;
		return switch (form) {
			case TRANSACTIONAL -> single(this::order).inTransaction();
			case OWN_TRANSACTION -> single((job) -> transaction(required, () -> order(job)));
			case LAST_ITEM_OF_TRANSACTIONAL_BATCH -> batch((jobs) -> jobs.forEach(this::order)).inTransaction();
			case BATCH_WITH_OWN_TRANSACTION -> batch((jobs) -> transaction(required, () -> jobs.forEach(this::order)));
			case SUSPENDED_TRANSACTIONAL -> single(this::orderWithoutTransaction).inTransaction();
			case SUSPENDED_TRANSACTIONAL_BATCH ->
				batch((jobs) -> jobs.forEach(this::orderWithoutTransaction)).inTransaction();
			case SUSPENDED_OWN_TRANSACTION -> single((job) -> transaction(required, () -> {
				job.effect("price", Integer.class, () -> 1);
				orderWithoutTransaction(job);
			}));
		};
	}

	private void orderWithoutTransaction(JobContext job) {
		book(job);
		transaction(TransactionDefinition.PROPAGATION_NOT_SUPPORTED, () -> charge(job));
	}

	private HandlerDefinition single(Consumer<JobContext> work) {
		return HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			work.accept(job);
			return null;
		});
	}

	private HandlerDefinition batch(Consumer<List<JobContext>> work) {
		return HandlerDefinition.ofBatch(this.type, String.class, 10,
				(items) -> work.accept(items.stream().map((item) -> item.context()).toList()));
	}

	private void transaction(int propagation, Runnable work) {
		JdbcTransactionManager manager = new JdbcTransactionManager(this.application);
		manager.addListener(Workhorse.transactionListener());
		TransactionTemplate transaction = new TransactionTemplate(manager);
		transaction.setPropagationBehavior(propagation);
		transaction.executeWithoutResult((status) -> work.run());
	}

	private JdbcTemplate jdbc() {
		return new JdbcTemplate(this.application);
	}

	private void beginAndAwaitItsLockWait(String statement) {
		this.otherSession = begin(statement);
		Polling.await("the lock wait of " + statement)
			.until(() -> this.otherSession.isDone() || !database.jdbc()
				.queryForList("select from pg_stat_activity where datname = current_database() "
						+ "and application_name = ? and wait_event = 'relation'", OTHER_SESSION)
				.isEmpty());
	}

	private static CompletableFuture<?> begin(String statement) {
		return CompletableFuture.runAsync(() -> {
			try (Connection connection = database.database().newConnection()) {
				connection.setClientInfo("ApplicationName", OTHER_SESSION);
				on(connection).execute(statement);
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		}, (task) -> new Thread(task).start());
	}

	private static void endOtherSession() {
		database.jdbc()
			.queryForList("select pg_terminate_backend(pid) from pg_stat_activity "
					+ "where datname = current_database() and application_name = ?", OTHER_SESSION);
	}

	private static Connection holding(String lock) throws SQLException {
		Connection connection = database.database().newConnection();
		connection.setAutoCommit(false);
		on(connection).execute(lock);
		return connection;
	}

	private static JdbcTemplate on(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	private static void whileCitusSeemsInstalled(Runnable test) {
		database.jdbc().execute("update pg_extension set extname = 'citus' where extname = 'plpgsql'");
		try {
			test.run();
		}
		finally {
			database.jdbc().execute("update pg_extension set extname = 'plpgsql' where extname = 'citus'");
		}
	}

	enum Form {

		TRANSACTIONAL(1, true), OWN_TRANSACTION(1, false), LAST_ITEM_OF_TRANSACTIONAL_BATCH(9, true),
		BATCH_WITH_OWN_TRANSACTION(2, false), SUSPENDED_TRANSACTIONAL(1, true), SUSPENDED_TRANSACTIONAL_BATCH(2, true),
		SUSPENDED_OWN_TRANSACTION(1, false);

		private final int jobs;

		private final boolean tagged;

		Form(int jobs, boolean tagged) {
			this.jobs = jobs;
			this.tagged = tagged;
		}

	}

}
