package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A scoped {@code DataSource} gets a new pool while a transactional handler runs, as one
 * with {@code @RefreshScope} does.
 */
class RefreshedDataSourceIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Logs logs = new Logs();

	@AutoClose
	private final Refreshable scoped = new Refreshable();

	private final String type = database.unique("book");

	private DataSource source = this.scoped;

	private Workhorse node;

	@BeforeEach
	void createBookings() {
		database.jdbc().execute("drop table if exists booking; create table booking (name text)");
	}

	@AfterEach
	void threadKeepsNothingOfTheOldPool() {
		this.node.stop(Duration.ZERO);
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			write,                     SUCCEEDED, 1
			write refresh,             FAILED,    0
			refresh write,             FAILED,    1
			write refresh sleep,       FAILED,    0
			write refresh write throw, SCHEDULED, 1
			write refresh read throw,  SCHEDULED, 0
			write refresh throw,       SCHEDULED, 0
			""")
	void jobSucceedsOnlyWithItsWritesAndIsRetriedIfItThrows(String steps, JobState state, int bookings) {
		JobDetails job = run(handler(steps));
		assertThat(job.state()).isEqualTo(state);
		assertThat(bookings()).isEqualTo(bookings);
		if (state == JobState.FAILED) {
			assertThat(job.errors().get(0).message()).contains("was refreshed", "DelegatingDataSource");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "nothing", "succeed", "fail" })
	void allItemsOfABatchBecomeDeadLettersWhateverTheFirstReported(String report) {
		start(HandlerDefinition.ofBatch(this.type, String.class, 2, (items) -> {
			this.scoped.removeFromScope();
			items.forEach((item) -> write());
			if (report.equals("succeed")) {
				items.get(0).succeed(null);
			}
			else if (report.equals("fail")) {
				items.get(0).fail(new IllegalStateException("declined"));
			}
		}));
		List<UUID> ids = List.of(enqueue(), enqueue());
		Nodes.runDue(this.node);
		assertThat(ids).extracting((id) -> job(id).state()).containsOnly(JobState.FAILED);
		assertThat(bookings()).isEqualTo(2);
	}

	@Test
	void refreshAtAnyMomentAfterTheHandlerLeavesNoSuccessWithoutItsWrite() {
		AtomicInteger lookups = new AtomicInteger();
		start(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			write();
			this.scoped.lookupsUntilRefresh = lookups.incrementAndGet();
			return null;
		}).maxAttempts(1));
		int successes = 0;
		do {
			UUID id = enqueue();
			this.node.runNext();
			successes += (job(id).state() == JobState.SUCCEEDED) ? 1 : 0;
			assertThat(bookings()).as("refresh at lookup %s", lookups).isEqualTo(successes);
		}
		while (this.scoped.lookupsUntilRefresh <= 0);
		assertThat(successes).isBetween(1, lookups.get() - 1);
	}

	@Test
	void oldPoolThatStaysOpenGetsItsConnectionBack() {
		try (HikariDataSource old = this.scoped.pool) {
			assertThat(run(handler("write replace")).state()).isEqualTo(JobState.FAILED);
			assertThat(old.getHikariPoolMXBean().getActiveConnections()).isZero();
			assertThat(bookings()).isZero();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void warningNamesTheCure(boolean transactionAware) {
		this.source = (transactionAware) ? new TransactionAwareDataSourceProxy(this.scoped) : this.scoped;
		start(handler("write"));
		assertThat(this.logs.containing("DelegatingDataSource")).hasSize(1);
	}

	@Test
	void withADelegatingDataSourceTheJobIsRetriedAndWritesOnce() {
		this.source = new DelegatingDataSource(this.scoped);
		JobDetails first = run(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			write();
			if (job.attempt() == 1) {
				this.scoped.removeFromScope();
			}
			return null;
		}));
		assertThat(first.state()).isEqualTo(JobState.SCHEDULED);
		database.clock().advance(Duration.ofMinutes(5));
		Nodes.runDue(this.node);
		assertThat(job(first.id()).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(bookings()).isOne();
		assertThat(this.logs.containing("DelegatingDataSource")).isEmpty();
	}

	private HandlerDefinition handler(String steps) {
		return HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			for (String step : steps.split(" ", -1)) {
				switch (step) {
					case "write" -> write();
					case "read" -> new JdbcTemplate(this.source).execute("select from booking");
					case "refresh" -> this.scoped.removeFromScope();
					case "replace" -> this.scoped.replacePool();
					case "sleep" -> job.sleep("nap", Duration.ofHours(1));
					default -> throw new IllegalStateException("declined");
				}
			}
			return null;
		});
	}

	private JobDetails run(HandlerDefinition handler) {
		start(handler);
		UUID id = enqueue();
		Nodes.runDue(this.node);
		return job(id);
	}

	private void start(HandlerDefinition handler) {
		this.node = Workhorse.builder(this.source)
			.codec(CoreDatabase.CODEC)
			.workerDataSource(database.dataSource())
			.transactionManager(new JdbcTransactionManager(this.source))
			.handler(handler.inTransaction())
			.manual()
			.build();
		this.node.start();
	}

	private UUID enqueue() {
		return database.queue().enqueue(this.type, "x");
	}

	private void write() {
		new JdbcTemplate(this.source).update("insert into booking values ('x')");
	}

	private static JobDetails job(UUID id) {
		return database.jobs().find(id).orElseThrow();
	}

	private static int bookings() {
		return database.jdbc().queryForObject("select count(*) from booking", Integer.class);
	}

	/**
	 * Acts as Spring's scoped proxy does, and can refresh at a chosen lookup of its pool.
	 */
	private static final class Refreshable extends DelegatingDataSource implements ScopedObject, AutoCloseable {

		private HikariDataSource pool;

		private int lookupsUntilRefresh;

		Refreshable() {
			replacePool();
		}

		@Override
		public DataSource getTargetDataSource() {
			if (--this.lookupsUntilRefresh == 0) {
				removeFromScope();
			}
			return this.pool;
		}

		@Override
		public Object getTargetObject() {
			return getTargetDataSource();
		}

		@Override
		public void removeFromScope() {
			close();
			replacePool();
		}

		void replacePool() {
			this.pool = new HikariDataSource();
			this.pool.setJdbcUrl(database.database().jdbcUrl());
			this.pool.setMinimumIdle(0);
		}

		@Override
		public void close() {
			this.pool.close();
		}

	}

}
