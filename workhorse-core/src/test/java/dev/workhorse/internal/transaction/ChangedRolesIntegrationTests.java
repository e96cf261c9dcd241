package dev.workhorse.internal.transaction;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.sql.DriverState;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Changes the role of the server behind an address, after the node or PgBouncer has
 * learned it. The standbys have the job tables, but never get a job.
 */
@Tag(Kind.PROCESS)
@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
class ChangedRolesIntegrationTests {

	private static final ThreadLocal<DataSource> route = new ThreadLocal<>();

	@AutoClose
	private static OwnPostgresServer primary;

	@AutoClose
	private static OwnPostgresServer standby;

	/** A former standby. */
	@AutoClose
	private static OwnPostgresServer promoted;

	/** Has had a client before its server was promoted. */
	@AutoClose
	private static PgBouncer poolerOfPromoted;

	/** A standby of another cluster, whose database has the same name. */
	@AutoClose
	private static OwnPostgresServer foreignStandby;

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	private final String type = "type-" + UUID.randomUUID();

	private final AtomicInteger letters = new AtomicInteger();

	private final AtomicInteger runs = new AtomicInteger();

	/** Counts the statements that ask a server for its role. */
	private final AtomicInteger roleQueries = new AtomicInteger();

	private DataSource application;

	private Workhorse node;

	@BeforeAll
	static void startServers() {
		primary = startPrimary();
		Workhorse.builder(connect(url(primary))).build().prepareSchema();
		standby = primary.startStandby();
		promoted = primary.startStandby();
		JdbcTemplate onStandby = new JdbcTemplate(connect(url(standby)));
		onStandby.execute("select pg_wal_replay_pause()");
		Polling.await("the pause of the replay")
			.until(() -> onStandby.queryForObject("select pg_get_wal_replay_pause_state()", String.class),
					"paused"::equals);
		poolerOfPromoted = startPooler(url(promoted));
		promoted.promote();
		try (OwnPostgresServer foreign = startPrimary()) {
			foreignStandby = foreign.startStandby();
		}
	}

	private static OwnPostgresServer startPrimary() {
		OwnPostgresServer server = PostgresServer.startOwn(Map.of("fsync", "off"));
		new JdbcTemplate(connect(url(server))).execute("""
				create role reader login password 'reader' in role pg_read_all_data;
				revoke execute on function pg_control_system() from public""");
		return server;
	}

	@AfterEach
	void close() throws Exception {
		while (!this.resources.isEmpty()) {
			this.resources.pop().close();
		}
	}

	@Test
	void parentSucceedsOnAPromotedServerThatPgBouncerStillReportsAsAStandby() {
		DataSource pooler = connect(poolerOfPromoted.jdbcUrl());
		assertThat(isReportedAsStandby(pooler)).isTrue();
		start(pooler, handler(this::awaitChild).inTransaction());
		assertThat(runJob().result()).isEqualTo("\"child\"");
	}

	@Test
	void transactionSeesItsOwnScheduleOnAPromotedServerAndAsksOnce() {
		start(connect(poolerOfPromoted.jdbcUrl()), handler((job) -> inTransaction(false, () -> {
			this.node.recurringJobs().put(this.type, "unhandled", 1, Recurrence.cron("@yearly"));
			this.node.recurringJobs().pause(this.type, new Audit("test", "promotion"));
			readThrice(job, "letter");
			return this.node.recurringJobs().resume(this.type);
		})));
		assertThat(runJob().result()).isEqualTo("true");
		assertThat(this.roleQueries).hasValue(1);
	}

	@Test
	void parentSucceedsAndPaysNothingOnceWritesHaveMovedToTheFormerReplicasAddress() {
		TcpProxy writer = addressOf(primary);
		TcpProxy reader = addressOf(standby);
		DataSource formerReplica = connect(url(reader));
		start(connect(url(writer)), handler(this::awaitChild).inTransaction());
		learnRoleOf(formerReplica);
		writer.leadTo(url(promoted));
		reader.leadTo(url(promoted));
		assertThat(on(formerReplica, this::runJob).result()).isEqualTo("\"child\"");
		this.roleQueries.set(0);
		on(formerReplica, this::runJob);
		assertThat(this.roleQueries).hasValue(0);
	}

	@Test
	void effectIsNotRepeatedAfterAReadersAddressBehindPgBouncerMovesToAStandby() {
		TcpProxy address = addressOf(primary);
		DataSource reader = behindPooler(address);
		start(connect(url(primary)), handler((job) -> on(reader, () -> inTransaction(true, () -> sendAndRetry(job)))));
		learnRoleOf(reader);
		move(address, standby, reader);
		assertThat(isReportedAsStandby(reader)).isFalse();
		runJob();
		assertThat(this.letters).hasValue(1);
	}

	@Test
	void handlerFindsItsOwnJobAfterAReadersAddressBehindPgBouncerMovesToAStandby() {
		TcpProxy address = addressOf(primary);
		DataSource reader = behindPooler(address);
		start(connect(url(primary)), handler(
				(job) -> on(reader, () -> inTransaction(true, () -> this.node.jobs().find(job.jobId()).isPresent()))));
		learnRoleOf(reader);
		move(address, standby, reader);
		assertThat(runJob().result()).isEqualTo("true");
	}

	@Test
	void effectIsNotRepeatedAfterAnotherServersAddressMovesToAStandby() {
		TcpProxy address = addressOf(promoted);
		DataSource reader = connect(url(address));
		start(connect(url(primary)), handler((job) -> on(reader, () -> inTransaction(true, () -> sendAndRetry(job)))));
		learnRoleOf(reader);
		address.leadTo(url(standby));
		runJob();
		assertThat(this.letters).hasValue(1);
		this.roleQueries.set(0);
		runJob();
		assertThat(this.roleQueries).hasValue(0);
	}

	@Test
	void effectIsNotRepeatedByANodeThatHadOnlyAStandbyAtItsStart() {
		TcpProxy writer = addressOf(standby);
		DataSource reader = connect(url(standby));
		build(connect(url(writer)), handler((job) -> on(reader, () -> inTransaction(true, () -> sendAndRetry(job)))));
		learnRoleOf(reader);
		writer.leadTo(url(primary));
		this.node.start();
		runJob();
		assertThat(this.letters).hasValue(1);
	}

	@Test
	void effectIsNotRepeatedOnAPromotedReplicaThatHasNotTakenOver() {
		TcpProxy address = addressOf(standby);
		DataSource reader = connect(url(address));
		start(connect(url(primary)), handler((job) -> on(reader, () -> inTransaction(false, () -> sendAndRetry(job)))));
		learnRoleOf(reader);
		address.leadTo(url(promoted));
		runJob();
		assertThat(this.letters).hasValue(1);
	}

	@Test
	void readWriteTransactionOnAStandbyReadsFromThePrimaryEvenAfterAnSqlError() {
		DataSource reader = connect(url(standby));
		Function<JobContext, Object> find = (job) -> this.node.jobs().find(job.jobId()).isPresent();
		start(connect(url(primary)), handler((job) -> on(reader,
				() -> List.of(inTransaction(false, () -> find.apply(job)), inTransaction(false, () -> {
					assertThatExceptionOfType(DataAccessException.class)
						.isThrownBy(() -> new JdbcTemplate(this.application).execute("select 1 / 0"));
					return find.apply(job);
				})))));
		assertThat(runJob().result()).isEqualToIgnoringWhitespace("[true,true]");
	}

	@Test
	void readOnlyHandlerAsksOnceInEachTransaction() {
		start(connect(url(primary)), handler((job) -> List.of(inTransaction(true, () -> readThrice(job, "first")),
				inTransaction(true, () -> readThrice(job, "second")))));
		runJob();
		assertThat(this.roleQueries).hasValue(2);
	}

	@Test
	void otherHandlersAndReadOnlyCallersDoNotAsk() {
		start(connect(url(primary)), handler(
				(job) -> List.of(readThrice(job, "first"), inTransaction(false, () -> readThrice(job, "second")))));
		runJob();
		assertThat(inTransaction(true, () -> this.node.recurringJobs().resume("none"))).isFalse();
		assertThat(this.roleQueries).hasValue(0);
	}

	@Test
	void standbyOfAnotherClusterIsCheckedOnce() {
		StatementCounter reader = StatementCounter.on(connect(url(foreignStandby)));
		start(connect(url(primary)), handler((job) -> on(reader.dataSource(), () -> inTransaction(true, () -> {
			assertThatExceptionOfType(DataAccessException.class).as("it has no job tables")
				.isThrownBy(() -> this.node.jobs().find(job.jobId()));
			return true;
		}))));
		runJob();
		reader.reset();
		runJob();
		assertThat(reader.sql()).as("the role and the job").hasSize(2);
	}

	@Test
	void amongSeveralStoresANameDoesNotMakeAStandbyTheStoresOwn() {
		start(connect(url(primary)), handler((job) -> "private"));
		UUID id = runJob().id();
		DataSource routing = routing(new DriverManagerDataSource(url(primary), "reader", "reader"));
		Workhorse client = Workhorse.builder(routing)
			.stores(new Stores(List.of(JobStore.named("acme"), JobStore.named("other").inSchema("other"))))
			.build();
		this.resources.push(() -> client.stop(Duration.ZERO));
		Supplier<String> result = () -> client.workflows().await(id, String.class, Duration.ZERO);
		assertThat(result.get()).isEqualTo("private");
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> on(new DriverManagerDataSource(url(foreignStandby), "reader", "reader"), result))
			.havingRootCause()
			.withMessageContaining("permission denied for function pg_control_system");
	}

	private Object awaitChild(JobContext job) {
		job.invokeChild("child", this.type + ".child", "child");
		return job.awaitChild("child", String.class);
	}

	private Object sendAndRetry(JobContext job) {
		job.effect("letter", Integer.class, this.letters::incrementAndGet);
		if (this.runs.incrementAndGet() == 1) {
			throw RetryLaterException.withoutAttempt("The archive is closed", Duration.ZERO);
		}
		return true;
	}

	private Object readThrice(JobContext job, String step) {
		job.effect(step, Integer.class, this.letters::incrementAndGet);
		return List.of(this.node.jobs().find(job.jobId()).isPresent(), this.node.jobs().find(job.jobId()).isPresent());
	}

	private HandlerDefinition handler(Function<JobContext, Object> work) {
		return HandlerDefinition.of(this.type, String.class, (payload, job) -> work.apply(job));
	}

	private void start(DataSource usual, HandlerDefinition handler) {
		build(usual, handler);
		this.node.start();
		this.roleQueries.set(0);
	}

	private void build(DataSource usual, HandlerDefinition handler) {
		this.application = routing(usual);
		this.node = Workhorse.builder(this.application)
			.codec(CoreDatabase.CODEC)
			.manual()
			.workOn("default", 1)
			.handler(handler)
			.handler(HandlerDefinition.of(this.type + ".child", String.class, (payload, job) -> payload))
			.build();
		this.resources.push(() -> Waits.stop(this.node));
	}

	private JobDetails runJob() {
		UUID id = this.node.queue().enqueue(this.type, "x", EnqueueOptions.defaults().maxAttempts(1));
		Nodes.runDue(this.node);
		JobDetails job = this.node.jobs().find(id).orElseThrow();
		assertThat(job.state()).as("%s", job.errors()).isEqualTo(JobState.SUCCEEDED);
		return job;
	}

	private void learnRoleOf(DataSource address) {
		on(address, () -> inTransaction(true, () -> this.node.recurringJobs().resume("none")));
	}

	private <T> T inTransaction(boolean readOnly, Supplier<T> work) {
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(this.application));
		transaction.setReadOnly(readOnly);
		return transaction.execute((status) -> work.get());
	}

	private static <T> T on(DataSource address, Supplier<T> work) {
		route.set(address);
		try {
			return work.get();
		}
		finally {
			route.remove();
		}
	}

	private DataSource routing(DataSource usual) {
		return new AbstractRoutingDataSource() {

			@Override
			protected DataSource determineTargetDataSource() {
				return StatementCounter.on(determineCurrentLookupKey(), ChangedRolesIntegrationTests.this::count)
					.dataSource();
			}

			@Override
			protected DataSource determineCurrentLookupKey() {
				return Objects.requireNonNullElse(route.get(), usual);
			}

		};
	}

	private void count(String sql) {
		if (sql.startsWith("select current_database(), cast(")) {
			this.roleQueries.incrementAndGet();
		}
	}

	private TcpProxy addressOf(OwnPostgresServer server) {
		TcpProxy address = TcpProxy.inFrontOf(url(server));
		this.resources.push(address);
		return address;
	}

	private DataSource behindPooler(TcpProxy address) {
		PgBouncer pooler = startPooler(url(address));
		this.resources.push(pooler);
		return connect(pooler.jdbcUrl());
	}

	private static PgBouncer startPooler(String url) {
		PgBouncer pooler = PgBouncer.inFrontOf(url, Map.of("postgres", "postgres"));
		awaitAnswer(connect(pooler.jdbcUrl()));
		return pooler;
	}

	private static void move(TcpProxy address, OwnPostgresServer server, DataSource pooler) {
		address.leadTo(url(server));
		address.cut();
		awaitAnswer(pooler);
	}

	private static void awaitAnswer(DataSource pooler) {
		Polling.await("an answer through PgBouncer")
			.ignoreExceptions()
			.until(() -> new JdbcTemplate(pooler).queryForObject("select true", Boolean.class));
	}

	private static Boolean isReportedAsStandby(DataSource address) {
		return new JdbcTemplate(address).execute((ConnectionCallback<Boolean>) DriverState::isStandby);
	}

	private static String url(OwnPostgresServer server) {
		return server.server().jdbcUrl().replaceFirst("\\?.*", "");
	}

	private static String url(TcpProxy address) {
		return address.jdbcUrl(url(primary));
	}

	private static DataSource connect(String url) {
		return new DriverManagerDataSource(url, "postgres", "postgres");
	}

	private record Stores(Collection<JobStore> all) implements JobStores {

		@Override
		public String current() {
			return "acme";
		}

		@Override
		public <T> T callIn(String store, Callable<T> work) throws Exception {
			return work.call();
		}

	}

}
