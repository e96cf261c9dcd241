package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.JobStoreException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A scoped {@code DataSource} gets a new pool while a transactional handler runs, as one
 * with {@code @RefreshScope} does.
 */
@Tag(Kind.EXHAUSTIVE)
class RefreshedDataSourceIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Refreshable scoped = new Refreshable();

	private final String type = database.unique("book");

	private final DataSource source = new DelegatingDataSource(this.scoped);

	private Workhorse node;

	@BeforeEach
	void createBookings() {
		database.jdbc().execute("drop table if exists booking; create table booking (name text)");
	}

	@AfterEach
	void threadKeepsNothingOfTheOldPool() {
		if (this.node != null) {
			this.node.stop(Duration.ZERO);
		}
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void scopedDataSourceIsRefusedWithTheCure(boolean transactionAware) {
		DataSource refused = (transactionAware) ? new TransactionAwareDataSourceProxy(this.scoped) : this.scoped;
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> Workhorse.builder(refused).build())
			.withMessageContaining("new DelegatingDataSource(pool)");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			write,                     SUCCEEDED, 1
			write refresh,             SCHEDULED, 0
			refresh write,             SCHEDULED, 0
			write refresh sleep,       SCHEDULED, 0
			write refresh write throw, SCHEDULED, 0
			write refresh read throw,  SCHEDULED, 0
			write replace write,       SUCCEEDED, 2
			write replace write throw, SCHEDULED, 0
			""")
	void behindAWrapperTheJobSucceedsOnlyWithAllItsWrites(String steps, JobState state, int bookings) {
		HikariDataSource old = this.scoped.pool;
		try (old) {
			assertThat(run(handler(steps)).state()).isEqualTo(state);
			assertThat(bookings()).isEqualTo(bookings);
		}
	}

	@Test
	void withADelegatingDataSourceTheJobIsRetriedAndWritesOnce() {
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
	 * Acts as Spring's scoped proxy does.
	 */
	private static final class Refreshable extends DelegatingDataSource implements ScopedObject, AutoCloseable {

		private HikariDataSource pool;

		Refreshable() {
			replacePool();
		}

		@Override
		public DataSource getTargetDataSource() {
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
