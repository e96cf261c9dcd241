package dev.workhorse.internal.liveness;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.docs.Docs;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.wakeup.Notifications;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with connections that die without anybody closing them.
 */
@Tag(Kind.PROCESS)
class LostSessionsIntegrationTests {

	private static final String CLOSING = "connections whose sessions the database no longer has";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Logs logs = new Logs();

	private final TcpProxy proxy = TcpProxy.inFrontOf(database.database().jdbcUrl());

	private final Nodes nodes = new Nodes(database);

	private final List<HikariDataSource> pools = new ArrayList<>();

	private final CountDownLatch started = new CountDownLatch(1);

	private final CountDownLatch goOn = new CountDownLatch(1);

	@AfterEach
	void stop() {
		this.proxy.cutDropped();
		this.nodes.close();
		this.pools.forEach(HikariDataSource::close);
		this.proxy.close();
	}

	@ParameterizedTest(name = "shared pool: {0}")
	@ValueSource(booleans = { false, true })
	void hungLoopsAndHandlersGoOn(boolean shared) {
		DataSource application = pool(5);
		Workhorse node = this.nodes.start(application,
				(builder) -> builder.workerDataSource((shared) ? application : pool(5))
					.handler(waitingHandler(application).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1)))));
		UUID job = database.queue().enqueue("book", "order");
		awaitHandler();
		Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
		Loops loops = Loops.of(node);
		loops.step(LostSessions.class);
		this.proxy.drop();
		this.proxy.endDroppedSessions();
		this.goOn.countDown();
		loops.step(LostSessions.class);
		assertThat(this.nodes.await(job, JobState.SUCCEEDED).attempt()).isEqualTo(2);
		this.nodes.await(database.queue().enqueue("book", "next"), JobState.SUCCEEDED);
		assertThat(this.logs.containing(CLOSING)).isNotEmpty();
	}

	@Test
	void logNamesTheIdleTimeoutThatAHandlerHasOutlasted() {
		DataSource application = pool(1);
		CountDownLatch idle = new CountDownLatch(1);
		JdbcTemplate jdbc = new JdbcTemplate(application);
		int pid = jdbc.queryForObject("select pg_backend_pid()", Integer.class);
		Workhorse node = this.nodes.start(application, (builder) -> builder.workerDataSource(pool(5))
			.handler(HandlerDefinition.of("book", String.class, (timeout, job) -> {
				this.started.countDown();
				idle.await();
				jdbc.execute("set local idle_in_transaction_session_timeout = '%s'".formatted(timeout));
				this.goOn.await();
				return jdbc.queryForObject("select 1", Integer.class);
			}).inTransaction().maxAttempts(1)));
		UUID job = database.queue().enqueue("book", "1ms");
		awaitHandler();
		Loops.of(node).step(LostSessions.class);
		idle.countDown();
		Polling.await("the session's end")
			.until(() -> database.jdbc().queryForList("select 1 from pg_stat_activity where pid = ?", pid).isEmpty());
		Loops.of(node).step(LostSessions.class);
		this.goOn.countDown();
		assertThat(this.nodes.await(job, JobState.FAILED).errors()).singleElement()
			.asString()
			.contains("This connection has been closed");
		assertThat(this.logs.containing(CLOSING)).singleElement()
			.asString()
			.contains("idle_in_transaction_session_timeout");
		this.nodes.await(database.queue().enqueue("book", "1h"), JobState.SUCCEEDED);
	}

	// The sessions live on, or a pooler hides them, so only the manual's URL helps.
	@ParameterizedTest(name = "behind PgBouncer: {0}")
	@ValueSource(booleans = { false, true })
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	void socketTimeoutOfTheManualHelpsWhereNothingCanBeProved(boolean pooled) {
		String parameters = "targetServerType=primary&socketTimeout=30&loginTimeout=10&connectTimeout=3";
		assertThat(Docs.page("operating/runbook.md")).contains(parameters);
		String direct = this.proxy.jdbcUrl(database.database().jdbcUrl());
		try (PgBouncer pooler = PgBouncer.inFrontOf(direct,
				Map.of(database.database().username(), database.database().password()))) {
			String quicker = parameters.replace("socketTimeout=30", "socketTimeout=3");
			String url = (pooled) ? pooler.jdbcUrl() + quicker.replace("targetServerType=primary", "")
					: direct + "&" + quicker;
			DataSource application = pool(url, 2);
			this.nodes.start(application, (builder) -> builder.workerDataSource(pool(url, 3))
				.handler(waitingHandler(application).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1)))));
			UUID job = database.queue().enqueue("book", "order");
			awaitHandler();
			this.proxy.drop();
			this.goOn.countDown();
			assertThat(this.nodes.await(job, JobState.SUCCEEDED).attempt()).isGreaterThan(1);
			this.nodes.close();
		}
	}

	@Test
	void stalledNetworkCostsNoAttempt() {
		DataSource application = pool(2);
		Workhorse node = this.nodes.start(application,
				(builder) -> builder.workerDataSource(pool(5)).handler(waitingHandler(application).maxAttempts(1)));
		UUID job = database.queue().enqueue("book", "order");
		awaitHandler();
		Loops loops = Loops.of(node);
		loops.step(LostSessions.class);
		this.proxy.stall();
		this.goOn.countDown();
		loops.step(LostSessions.class);
		this.proxy.heal();
		loops.step(LostSessions.class);
		this.nodes.await(job, JobState.SUCCEEDED);
	}

	@Test
	void handlerThatTimesOutOnADroppedConnectionFreesItsOrderedKey() {
		DataSource application = pool(1);
		Workhorse node = this.nodes.start(application,
				(builder) -> builder.workerDataSource(database.dataSource())
					.ordered("default")
					.handler(waitingHandler(application).maxAttempts(1).executionTimeout(Duration.ofSeconds(60))));
		EnqueueOptions key = EnqueueOptions.defaults().concurrencyKey("anna");
		UUID hanging = database.queue().enqueue("book", "first", key);
		UUID next = database.queue().enqueue("book", "second", key);
		awaitHandler();
		this.proxy.drop();
		this.goOn.countDown();
		Polling.await("the handler's statement")
			.until(() -> Thread.getAllStackTraces()
				.values()
				.stream()
				.map(List::of)
				.map(Object::toString)
				.anyMatch((stack) -> stack.contains("waitingHandler") && stack.contains("receiveChar")));
		Loops.of(node).advance(Duration.ofSeconds(61));
		this.nodes.await(hanging, JobState.FAILED);
		this.nodes.await(next, JobState.SUCCEEDED);
	}

	@Test
	void listenerGivesUpADroppedConnectionWhoseSessionLivesOn() {
		Workhorse node = this.nodes.start((builder) -> builder.workerDataSource(pool(5)));
		Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
		Notifications listener = Loops.of(node).loop(Notifications.class);
		long rounds = listener.rounds();
		this.proxy.drop();
		listener.stop();
		Polling.await("the end of the round").until(() -> listener.rounds() > rounds);
	}

	@Test
	void reserveAnswersWhileAllConnectionsOfTheWorkerHang() throws SQLException {
		DataSource worker = pool(1);
		LostSessions sessions = new LostSessions(worker, pool(1));
		sessions.runOnce();
		Connection hanging = worker.getConnection().unwrap(PgConnection.class);
		this.proxy.drop();
		this.proxy.endDroppedSessions();
		Polling.await("the connection's end").until(() -> {
			sessions.runOnce();
			return hanging.isClosed();
		});
	}

	@Test
	void roleWithoutTheViewIsToldOnceWhatToGrant() {
		try (TestDatabase own = TestDatabase.create("empty", (dataSource) -> {
		})) {
			JdbcTemplate admin = new JdbcTemplate(own.dataSource());
			admin.execute("revoke select on pg_stat_activity, pg_locks from public");
			LostSessions sessions = new LostSessions(
					own.newDataSource((config) -> config.setConnectionInitSql("set role pg_signal_backend")), null);
			assertThat(List.of(sessions.runOnce(), sessions.runOnce())).containsOnly(Duration.ofMinutes(10));
			assertThat(this.logs.containing("grant select on pg_stat_activity and pg_locks")).singleElement()
				.asString()
				.startsWith("INFO");
			admin.execute("grant select on pg_stat_activity, pg_locks to pg_signal_backend");
			assertThat(sessions.runOnce()).isEqualTo(Duration.ofSeconds(8));
		}
	}

	@Test
	void roleThatMayNotReadTheLocksGoesOnChecking() throws SQLException {
		try (TestDatabase own = TestDatabase.create("empty", (dataSource) -> {
		}); Connection silent = own.newConnection(); Statement statement = silent.createStatement()) {
			statement.execute("revoke select on pg_locks from public");
			statement.execute("begin");
			LostSessions sessions = new LostSessions(
					own.newDataSource((config) -> config.setConnectionInitSql("set role pg_read_all_stats")), null,
					new SilentTransactions(Duration.ZERO));
			Polling.await("the refusal").until(() -> {
				assertThat(sessions.runOnce()).isEqualTo(Duration.ofSeconds(8));
				return !this.logs.containing("silent transactions are not logged").isEmpty();
			});
		}
	}

	@Test
	void checkIsOneStatementAndLeavesTheConnectionsTimeoutAlone() throws SQLException {
		try (Connection connection = database.database().newConnection()) {
			connection.setNetworkTimeout(Runnable::run, 70_000);
			StatementCounter counter = StatementCounter.on(new SingleConnectionDataSource(connection, true));
			new LostSessions(counter.dataSource(), null).runOnce();
			assertThat(counter.statements()).isEqualTo(1);
			assertThat(connection.getNetworkTimeout()).isEqualTo(70_000);
		}
	}

	private void awaitHandler() {
		Polling.await("the handler").until(() -> this.started.getCount() == 0);
	}

	private HandlerDefinition waitingHandler(DataSource application) {
		return HandlerDefinition.of("book", String.class, (payload, job) -> {
			this.started.countDown();
			this.goOn.await();
			return new JdbcTemplate(application).queryForObject("select 1", Integer.class);
		}).inTransaction();
	}

	// A drop can catch the pool in a login. Without the manual's timeout, its only thread
	// for new connections would then hang, which no check of sessions can mend.
	private HikariDataSource pool(int size) {
		String url = this.proxy.jdbcUrl(database.database().jdbcUrl());
		return pool(url + ((url.contains("?")) ? "&" : "?") + "loginTimeout=10", size);
	}

	private HikariDataSource pool(String url, int size) {
		HikariDataSource pool = database.database().newDataSource((config) -> {
			config.setJdbcUrl(url);
			config.setUsername(database.database().username());
			config.setPassword(database.database().password());
			config.setInitializationFailTimeout(-1);
			config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
			config.setMaximumPoolSize(size);
			config.setMinimumIdle(0);
			config.setValidationTimeout(1_000);
			config.setConnectionTimeout(5_000);
		});
		this.pools.add(pool);
		return pool;
	}

}
