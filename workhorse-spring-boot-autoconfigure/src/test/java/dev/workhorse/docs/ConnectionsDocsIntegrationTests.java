package dev.workhorse.docs;

import java.sql.DriverManager;
import java.util.concurrent.Semaphore;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.connection.WorkerConnections;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the manual says about the application's pool and the worker's.
 */
@Tag(Kind.DOCS)
class ConnectionsDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void onlyHandlersInATransactionKeepAConnection() {
		Calls calls = new Calls();
		TestJobStore.application(database)
			.withPropertyValues("spring.datasource.hikari.maximum-pool-size=4")
			.withBean(Calls.class, () -> calls)
			.run((context) -> {
				HikariDataSource pool = context.getBean(HikariDataSource.class);
				for (int i = 0; i < 10; i++) {
					context.getBean(Queue.class).enqueue((i < 2) ? "in-transaction" : "plain");
				}
				try {
					Polling.await("ten handlers").until(() -> calls.answers.getQueueLength() == 10);
					Polling.await("two connections")
						.until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 2);
				}
				finally {
					calls.answers.release(10);
				}
			});
	}

	@ParameterizedTest
	@CsvSource({ "5, old", "0, new" })
	void workerFollowsARefreshedUrlOnlyWithoutItsOwnPool(int connections, String expected) {
		try (HikariDataSource old = poolWithUrlOf("old"); HikariDataSource refreshed = poolWithUrlOf("new")) {
			HotSwappableTargetSource scope = new HotSwappableTargetSource(old);
			TestJobStore.application(database)
				.withPropertyValues("workhorse.worker.connections=" + connections)
				.withBean(DataSource.class,
						() -> new DelegatingDataSource(ProxyFactory.getProxy(DataSource.class, scope)))
				.run((context) -> {
					scope.swap(refreshed);
					DataSource worker = context.getBean(WorkerConnections.class).dataSource();
					worker.unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
					assertThat(new JdbcTemplate(worker).queryForObject("show application_name", String.class))
						.isEqualTo(expected);
				});
		}
	}

	@Test
	void workersPoolSetsTheLoginTimeoutOfTheJvm() {
		TestJobStore.application(database).run((context) -> {
			context.getBean(WorkerConnections.class).dataSource().getConnection().close();
			assertThat(DriverManager.getLoginTimeout()).isEqualTo(5);
		});
	}

	private static HikariDataSource poolWithUrlOf(String name) {
		return database.newDataSource((config) -> config.setJdbcUrl(database.jdbcUrl() + "&ApplicationName=" + name));
	}

	static class Calls {

		private final Semaphore answers = new Semaphore(0);

		@JobHandler("plain")
		void plain() throws InterruptedException {
			this.answers.acquire();
		}

		@JobHandler(value = "in-transaction", transactional = true)
		void inTransaction() throws InterruptedException {
			this.answers.acquire();
		}

	}

}
