package dev.workhorse.autoconfigure.internal.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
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

	static class Handler {

		@JobHandler(value = "ship", transactional = true)
		void ship() {
		}

	}

}
