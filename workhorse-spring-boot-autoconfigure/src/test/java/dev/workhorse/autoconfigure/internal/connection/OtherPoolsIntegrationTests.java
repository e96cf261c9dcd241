package dev.workhorse.autoconfigure.internal.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * If the application can connect through a pool other than HikariCP, so can the worker.
 */
@Tag(Kind.PROCESS)
class OtherPoolsIntegrationTests {

	@AutoClose
	private static final OwnPostgresServer postgres = PostgresServer.startOwn();

	private static final String JDBC_URL = postgres.server().jdbcUrl().replaceFirst("\\?.*", "");

	@BeforeAll
	static void demandAPassword() throws IOException {
		JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(postgres.server().jdbcUrl()));
		admin.execute("create role shop login superuser password 'secret'");
		Path rules = Path.of(admin.queryForObject("show hba_file", String.class));
		Files.writeString(rules, "host all shop all scram-sha-256\n" + Files.readString(rules));
		postgres.stop();
		postgres.start();
	}

	@ParameterizedTest
	@ValueSource(strings = { "password=secret", "url=${address}?password=secret",
			"tomcat.connection-properties=password=secret" })
	void workerConnectsAsTomcatsPoolDoes(String password) {
		assertJobRuns(org.apache.tomcat.jdbc.pool.DataSource.class, password, (worker) -> {
			assertThat(worker).isInstanceOf(WorkerDataSource.class);
			assertThat(new JdbcTemplate(worker).queryForObject("show shop.region", String.class)).isEqualTo("north");
		});
	}

	@Test
	void workerSharesAPoolThatHidesItsPassword() {
		assertJobRuns(BasicDataSource.class, "password=secret",
				(worker) -> assertThat(worker).isInstanceOf(BasicDataSource.class));
	}

	// The advice of docs/operating/runbook.md.
	@ParameterizedTest
	@ValueSource(classes = { org.apache.tomcat.jdbc.pool.DataSource.class, BasicDataSource.class })
	void socketTimeoutFreesAHandlerWhoseServerHasVanished(Class<?> type) {
		try (TcpProxy proxy = TcpProxy.inFrontOf(JDBC_URL)) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
						DataSourceTransactionManagerAutoConfiguration.class, WorkhorseAutoConfiguration.class))
				.withPropertyValues("spring.datasource.type=" + type.getName(),
						"spring.datasource.url=" + proxy.jdbcUrl(JDBC_URL) + "?socketTimeout=3",
						"spring.datasource.username=shop", "spring.datasource.password=secret",
						"spring.datasource.tomcat.initial-size=1", "spring.datasource.tomcat.min-idle=1")
				.withBean(TcpProxy.class, () -> proxy, (bean) -> bean.setDestroyMethodName(""))
				.withBean(FailingOver.class)
				.run((context) -> {
					Workhorse direct = Workhorse.builder(new DriverManagerDataSource(postgres.server().jdbcUrl()))
						.build();
					UUID id = context.getBean(Queue.class)
						.enqueue("fail-over", null,
								EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
					JobDetails job = Polling.await("the job's end")
						.until(() -> direct.jobs().find(id).orElseThrow(), (found) -> found.state().isFinished());
					assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
					assertThat(job.attempt()).isGreaterThan(1);
					proxy.cutDropped();
				});
		}
	}

	private static void assertJobRuns(Class<?> type, String password, Consumer<DataSource> worker) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, WorkhorseAutoConfiguration.class))
			.withPropertyValues("spring.datasource.type=" + type.getName(), "address=" + JDBC_URL,
					"spring.datasource.url=${address}", "spring.datasource.username=shop",
					"spring.datasource.tomcat.init-s-q-l=set shop.region to north", "spring.datasource." + password)
			.withBean(Handler.class)
			.run((context) -> {
				UUID id = context.getBean(Queue.class).enqueue("ship", null);
				assertThat(TestJobStore.awaitFinished(context, id).state()).isEqualTo(JobState.SUCCEEDED);
				worker.accept(context.getBean(WorkerConnections.class).dataSource());
			});
	}

	static class FailingOver {

		private final TcpProxy proxy;

		private final JdbcTemplate jdbc;

		FailingOver(TcpProxy proxy, DataSource dataSource) {
			this.proxy = proxy;
			this.jdbc = new JdbcTemplate(dataSource);
		}

		@JobHandler(value = "fail-over", transactional = true)
		void run(JobContext job) {
			if (job.attempt() == 1) {
				this.proxy.drop();
				this.proxy.endDroppedSessions();
			}
			this.jdbc.execute("select 1");
		}

	}

	static class Handler {

		@JobHandler(value = "ship", transactional = true)
		void ship() {
		}

	}

}
