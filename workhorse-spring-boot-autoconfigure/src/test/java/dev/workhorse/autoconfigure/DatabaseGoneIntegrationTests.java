package dev.workhorse.autoconfigure;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.internal.connection.WorkerConnections;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node whose database is switched over or disappears.
 */
@Tag(Kind.PROCESS)
class DatabaseGoneIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@AutoClose
	private final TcpProxy address = TcpProxy.inFrontOf(this.database.jdbcUrl());

	private final ApplicationContextRunner application = TestJobStore.application(this.database)
		.withPropertyValues("spring.datasource.url=" + this.address.jdbcUrl(this.database.jdbcUrl()))
		.withBean(Handlers.class);

	@Test
	void jobsResumeOnceTheAddressLeadsToAWritableServer() {
		Workhorse caller = Workhorse.builder(this.database.dataSource()).build();
		JdbcTemplate server = new JdbcTemplate(new DriverManagerDataSource(PostgresServer.shared().jdbcUrl()));
		String alter = "alter database " + this.database.name();
		this.application.run((context) -> {
			TestJobStore.awaitNode(context);
			UUID warmUp = caller.queue().enqueue("quick", "x");
			TestJobStore.awaitFinished(context, warmUp);
			// sessions that begin meanwhile stay read-only, like those of the old primary
			server.execute(alter + " set default_transaction_read_only = on");
			this.address.cut();
			Polling.await()
				.until(() -> Internals.of(context.getBean(Workhorse.class))
					.failingLoops()
					.toString()
					.contains("read-only"));
			server.execute(alter + " reset default_transaction_read_only");
			UUID job = Workhorse.builder(new DriverManagerDataSource(this.database.jdbcUrl()))
				.build()
				.queue()
				.enqueue("quick", "x");
			Polling.await().until(() -> caller.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
			DataSource worker = context.getBean(WorkerConnections.class).dataSource();
			assertThat(new JdbcTemplate(worker).queryForObject("show transaction_read_only", String.class))
				.isEqualTo("off");
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void closeTakesAtMostTenSecondsMoreThanTheGrace(boolean silent) {
		this.application.withPropertyValues("workhorse.worker.shutdown-grace=1s").run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("endless", "x");
			CompletableFuture<?> result = context.getBean(Workflows.class)
				.awaitAsync(job, String.class, Duration.ofHours(1));
			TestJobStore.awaitState(context, job, JobState.RUNNING);
			if (silent) {
				this.address.stall();
			}
			else {
				this.address.refuse();
			}
			// How long the application's own pool takes to close is not up to Workhorse.
			CompletableFuture<Void> close = CompletableFuture.runAsync(() -> {
				context.stop();
				context.getBean(WorkerConnections.class).close();
			});
			try {
				assertThat(close).succeedsWithin(Duration.ofSeconds(11));
				Polling.await().until(result::isCompletedExceptionally);
			}
			finally {
				this.address.heal();
			}
		});
	}

	static class Handlers {

		@JobHandler("quick")
		void quick() {
		}

		@JobHandler("endless")
		void endless() throws InterruptedException {
			new CountDownLatch(1).await();
		}

	}

}
