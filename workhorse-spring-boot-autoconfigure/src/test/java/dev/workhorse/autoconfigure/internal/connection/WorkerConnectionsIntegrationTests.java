package dev.workhorse.autoconfigure.internal.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@ExtendWith(OutputCaptureExtension.class)
class WorkerConnectionsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void poolIsDerivedFromAHikariPoolAndSetUpForTheWorker() throws Exception {
		try (HikariDataSource application = database.newDataSource((config) -> {
			config.setAutoCommit(false);
			config.setReadOnly(true);
			config.setMaximumPoolSize(1);
			config.setLeakDetectionThreshold(2_000);
			config.setConnectionInitSql("set application_name = 'shop'");
		}); WorkerConnections connections = WorkerConnections.of(application, worker(true, 5))) {
			assertThat(connections.dataSource()).isInstanceOf(HikariDataSource.class).isNotSameAs(application);
			HikariDataSource pool = (HikariDataSource) connections.dataSource();
			assertThat(pool.getPoolName()).isEqualTo("workhorse");
			assertThat(pool.getMaximumPoolSize()).isEqualTo(5);
			assertThat(pool.getMinimumIdle()).isEqualTo(1);
			assertThat(pool.getLeakDetectionThreshold()).isZero();
			try (Connection connection = pool.getConnection()) {
				assertThat(connection.getAutoCommit()).isTrue();
				assertThat(connection.isReadOnly()).isFalse();
				assertThat(show(connection, "application_name")).isEqualTo("shop");
				assertThat(show(connection, "enable_seqscan")).isEqualTo("off");
				assertThat(show(connection, "jit")).isEqualTo("off");
				assertThat(show(connection, "plan_cache_mode")).isEqualTo("force_generic_plan");
			}
			assertThat(application.getMaximumPoolSize()).isEqualTo(1);
			assertThat(application.getPoolName()).isNotEqualTo("workhorse");
		}
	}

	// A timeout of its own would give up claims that a stalled server commits later.
	@ParameterizedTest
	@CsvSource({ "'', 0", "&socketTimeout=300, 300000" })
	@Tag(Kind.EXHAUSTIVE)
	void workerWaitsForTheServerAsLongAsTheApplication(String parameter, int timeout) throws Exception {
		try (HikariDataSource application = database
			.newDataSource((config) -> config.setJdbcUrl(database.jdbcUrl() + parameter));
				WorkerConnections connections = WorkerConnections.of(application, worker(true, 2))) {
			try (Connection connection = connections.dataSource().getConnection()) {
				assertThat(connection.getNetworkTimeout()).isEqualTo(timeout);
			}
			application.getHikariPoolMXBean().softEvictConnections();
			try (Connection connection = application.getConnection()) {
				assertThat(connection.getNetworkTimeout()).isEqualTo(timeout);
				assertThat(show(connection, "client_connection_check_interval")).isEqualTo("0");
			}
		}
	}

	@Test
	void onlyTheWorkersSessionsGetKeepalives() {
		try (HikariDataSource application = database.newDataSource((config) -> config.setMinimumIdle(0));
				WorkerConnections connections = WorkerConnections.of(application, worker(true, 2))) {
			String changed = """
					select name || '=' || setting from pg_settings
					where name like 'tcp%' and source = 'session'""";
			assertThat(new JdbcTemplate(connections.dataSource()).queryForList(changed, String.class))
				.containsExactlyInAnyOrder("tcp_keepalives_idle=20", "tcp_keepalives_interval=10",
						"tcp_keepalives_count=3", "tcp_user_timeout=50000");
			assertThat(new JdbcTemplate(application).queryForList(changed, String.class)).isEmpty();
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void statementThatTheWorkerHasGivenUpDoesNotStayOnTheServer() throws Exception {
		try (HikariDataSource application = database.newDataSource((config) -> config.setMinimumIdle(0));
				WorkerConnections connections = WorkerConnections.of(application, worker(true, 2));
				Connection connection = connections.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			int session = connection.unwrap(PGConnection.class).getBackendPID();
			connection.setNetworkTimeout(Runnable::run, 100);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.execute("select pg_sleep(600)"));
			Polling.await("the end of the session")
				.until(() -> new JdbcTemplate(application)
					.queryForList("select pid from pg_stat_activity where pid = ?", session)
					.isEmpty());
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void workerNeedsNoRightToRunProceduralCode() {
		new JdbcTemplate(database.dataSource()).execute("revoke usage on language plpgsql from public");
		// a built-in role, because a new one would outlive the database
		try (HikariDataSource application = database
			.newDataSource((config) -> config.setConnectionInitSql("set role pg_signal_backend"));
				WorkerConnections connections = WorkerConnections.of(application, worker(true, 2))) {
			assertThat(new JdbcTemplate(connections.dataSource()).queryForObject("show jit", String.class))
				.isEqualTo("off");
		}
	}

	@Test
	void metersOfTheApplicationsPoolStayItsOwn() throws Exception {
		MeterRegistry meters = new SimpleMeterRegistry();
		for (Consumer<HikariConfig> metered : List.<Consumer<HikariConfig>>of(
				(config) -> config.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(meters)),
				(config) -> config.setMetricRegistry(meters))) {
			try (HikariDataSource application = database.newDataSource(metered);
					WorkerConnections connections = WorkerConnections.of(application, worker(true, 2))) {
				connections.dataSource().getConnection().close();
				assertThat(meters.get("hikaricp.connections").gauges())
					.extracting((gauge) -> gauge.getId().getTag("pool"))
					.containsExactly(application.getPoolName());
			}
		}
	}

	@Test
	void workerConnectsWithTheCredentialsThatTheApplicationHasNow() throws Exception {
		JdbcTemplate admin = new JdbcTemplate(database.dataSource());
		admin.execute("create role before login superuser; create role after login superuser");
		String url = database.jdbcUrl().replaceFirst("\\?.*", "");
		try (HikariDataSource application = database.newDataSource((config) -> {
			config.setJdbcUrl(url);
			config.setUsername("before");
		}); WorkerConnections connections = WorkerConnections.of(application, worker(true, 2))) {
			HikariDataSource pool = (HikariDataSource) connections.dataSource();
			JdbcTemplate worker = new JdbcTemplate(pool);
			// Fill the pool, because an eviction misses a connection that is still
			// opening.
			try (Connection first = pool.getConnection()) {
				assertThat(first.getMetaData().getUserName()).isEqualTo("before");
				assertThat(worker.queryForObject("select current_user", String.class)).isEqualTo("before");
			}
			application.getHikariConfigMXBean().setUsername("after");
			admin.execute("alter role before nologin");
			pool.getHikariPoolMXBean().softEvictConnections();
			assertThat(worker.queryForObject("select current_user", String.class)).isEqualTo("after");
		}
		finally {
			admin.execute("drop role before; drop role after");
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void workerConnectsWithTheCredentialsOfAPoolThatARefreshHasReplaced() {
		JdbcTemplate admin = new JdbcTemplate(database.dataSource());
		admin.execute("create role stale login superuser; create role refreshed login superuser");
		try (HikariDataSource stale = poolOf("stale"); HikariDataSource refreshed = poolOf("refreshed")) {
			HotSwappableTargetSource scope = new HotSwappableTargetSource(stale);
			DataSource application = ProxyFactory.getProxy(DataSource.class, scope);
			try (WorkerConnections connections = WorkerConnections.of(application, worker(true, 2))) {
				scope.swap(refreshed);
				assertThat(
						new JdbcTemplate(connections.dataSource()).queryForObject("select current_user", String.class))
					.isEqualTo("refreshed");
			}
		}
		finally {
			admin.execute("drop role stale; drop role refreshed");
		}
	}

	private static HikariDataSource poolOf(String user) {
		return database.newDataSource((config) -> {
			config.setJdbcUrl(database.jdbcUrl().replaceFirst("\\?.*", ""));
			config.setUsername(user);
		});
	}

	@Test
	void poolIsDerivedFromTheDriversDataSourceAndThroughAProxy() throws Exception {
		PGSimpleDataSource driver = new PGSimpleDataSource();
		driver.setUrl(database.jdbcUrl());
		assertConnects(driver);
		assertConnects(new LazyConnectionDataSourceProxy(database.dataSource()));
	}

	@Test
	void derivingDoesNotConnect() {
		try (HikariDataSource application = new HikariDataSource()) {
			application.setJdbcUrl("jdbc:postgresql://localhost:1/nowhere");
			application.setConnectionTimeout(250);
			WorkerConnections connections = WorkerConnections.of(application, worker(true, 5));
			assertThat(connections.dataSource()).isNotSameAs(application);
			connections.close();
		}
	}

	@Test
	void dataSourceOfAnUnknownKindIsShared(CapturedOutput output) {
		DataSource unknown = new AbstractDataSource() {

			@Override
			public Connection getConnection() {
				throw new UnsupportedOperationException();
			}

			@Override
			public Connection getConnection(String username, String password) {
				throw new UnsupportedOperationException();
			}

		};
		assertThat(WorkerConnections.of(unknown, worker(true, 5)).dataSource()).isSameAs(unknown);
		assertThat(output).containsOnlyOnce("Could not derive a worker pool");
	}

	@Test
	void routingDataSourceIsShared() {
		AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return "one";
			}

		};
		routing.setTargetDataSources(Map.of("one", database.dataSource()));
		routing.afterPropertiesSet();
		assertThat(WorkerConnections.of(routing, worker(true, 5)).dataSource()).isSameAs(routing);
	}

	@Test
	void nodeWithoutAWorkerKeepsNoConnectionOpen() {
		try (WorkerConnections connections = WorkerConnections.of(database.dataSource(), worker(false, 5))) {
			HikariDataSource pool = (HikariDataSource) connections.dataSource();
			assertThat(pool.getMinimumIdle()).isZero();
			assertThat(pool.getMaximumPoolSize()).isEqualTo(1);
		}
	}

	@Test
	void poolCanBeSharedByChoice() {
		assertThat(WorkerConnections.of(database.dataSource(), worker(true, 0)).dataSource())
			.isSameAs(database.dataSource());
	}

	@Test
	void sizeOutOfBoundsIsRefused() {
		assertThatExceptionOfType(RuntimeException.class)
			.isThrownBy(() -> WorkerConnections.of(database.dataSource(), worker(true, 1)))
			.withMessageContaining("workhorse.worker.connections");
	}

	@Test
	void jobsRunWhileTheApplicationHoldsEveryConnectionOfItsPool() {
		TestJobStore.application(database)
			.withPropertyValues("spring.datasource.hikari.maximum-pool-size=2")
			.withUserConfiguration(Handler.class)
			.run((context) -> {
				DataSource dataSource = context.getBean(DataSource.class);
				UUID id = context.getBean(Queue.class).enqueue("own", null);
				List<Connection> held = new ArrayList<>();
				held.add(dataSource.getConnection());
				// the other one is for looking
				assertThat(TestJobStore.awaitFinished(context, id).state()).isEqualTo(JobState.SUCCEEDED);
				held.add(dataSource.getConnection());
				for (Connection connection : held) {
					connection.close();
				}
			});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void jobsRunOnceOnASharedPoolWithoutAutoCommit() {
		TestJobStore.application(database)
			.withPropertyValues("workhorse.worker.connections=0", "spring.datasource.hikari.auto-commit=false")
			.withUserConfiguration(Handler.class)
			.run((context) -> {
				UUID id = context.getBean(Queue.class).enqueue("own", null);
				assertThat(TestJobStore.awaitFinished(context, id)).returns(JobState.SUCCEEDED, JobDetails::state)
					.returns(1, JobDetails::attempt);
			});
	}

	@Test
	void poolIsNoBeanAndIsClosedWithTheContext() {
		List<HikariDataSource> pools = new ArrayList<>();
		TestJobStore.application(database).run((context) -> {
			assertThat(context).hasSingleBean(DataSource.class);
			pools.add((HikariDataSource) context.getBean(WorkerConnections.class).dataSource());
			assertThat(pools.get(0).isClosed()).isFalse();
		});
		assertThat(pools.get(0).isClosed()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "5, true", "0, false" })
	@Tag(Kind.EXHAUSTIVE)
	void plansAreKeptFromTheFirstUseUnlessPreparingIsOff(int threshold, boolean kept) {
		try (HikariDataSource application = database
			.newDataSource((config) -> config.addDataSourceProperty("prepareThreshold", String.valueOf(threshold)));
				WorkerConnections connections = WorkerConnections.of(application, worker(true, 5))) {
			assertThat(new JdbcTemplate(connections.dataSource())
				.queryForObject("select count(*) > ? from pg_prepared_statements", Boolean.class, 0)).isEqualTo(kept);
		}
	}

	private static void assertConnects(DataSource application) throws Exception {
		try (WorkerConnections connections = WorkerConnections.of(application, worker(true, 5));
				Connection connection = connections.dataSource().getConnection()) {
			assertThat(connections.dataSource()).isInstanceOf(HikariDataSource.class).isNotSameAs(application);
			assertThat(show(connection, "enable_seqscan")).isEqualTo("off");
		}
	}

	private static String show(Connection connection, String setting) throws Exception {
		try (Statement statement = connection.createStatement();
				ResultSet result = statement.executeQuery("show " + setting)) {
			result.next();
			return result.getString(1);
		}
	}

	static WorkhorseProperties.Worker worker(boolean enabled, int connections) {
		return new WorkhorseProperties.Worker(enabled, null, Map.of(), Duration.ofSeconds(30), Duration.ofSeconds(1),
				Duration.ofSeconds(30), connections, Duration.ofDays(7), null, null);
	}

	@Configuration(proxyBeanMethods = false)
	static class Handler {

		@JobHandler("own")
		void handle() {
		}

	}

}
