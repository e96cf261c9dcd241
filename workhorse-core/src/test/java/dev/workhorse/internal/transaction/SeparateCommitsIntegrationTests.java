package dev.workhorse.internal.transaction;

import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A transactional handler, whose first two attempts fail, uses a second pool.
 */
class SeparateCommitsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String type = database.unique("book");

	private final DataSource pool = new DriverManagerDataSource(database.database().jdbcUrl());

	private final TransactionTemplate second = SecondPoolIntegrationTests.transactionOn(this.pool);

	@BeforeEach
	void createBookings() {
		database.jdbc().execute("""
				drop table if exists booking, account;
				create table booking (name text);
				create table account (id serial);
				insert into account default values
				""");
	}

	@Test
	void commitIsRefusedWithTheCure() {
		JobDetails job = run((context) -> commitBooking());
		assertThat(job.state()).isEqualTo(JobState.FAILED);
		assertThat(job.errors().get(0).message()).contains(this.type,
				"give that code the DataSource and the manager of the handler's transaction");
		assertThat(bookings()).isZero();
	}

	@Test
	void writeOfACallbackBeforeTheCommitIsRefusedToo() {
		run((context) -> this.second.executeWithoutResult(
				(status) -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						book(SeparateCommitsIntegrationTests.this.pool);
					}

				})));
		assertThat(bookings()).isZero();
	}

	@Test
	void secondManagerOnThePoolOfTheJobsBooksOnce() {
		assertSucceedsWith(1, (context) -> SecondPoolIntegrationTests.transactionOn(database.dataSource())
			.executeWithoutResult((status) -> book(database.dataSource())));
	}

	@Test
	void effectMayCommit() {
		assertSucceedsWith(1, (context) -> context.effect("book", Integer.class, this::commitBooking));
	}

	@Test
	void handlerThatSuspendsItsTransactionMayCommit() {
		TransactionTemplate apart = SecondPoolIntegrationTests.transactionOn(database.dataSource());
		apart.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		assertSucceedsWith(3, (context) -> apart.execute((status) -> commitBooking()));
	}

	@ParameterizedTest
	@Tag(Kind.EXHAUSTIVE)
	@ValueSource(strings = { "select from booking", "select from account for share", "select from account for update",
			"select nextval('account_id_seq') from generate_series(1, 40)",
			"set transaction isolation level serializable; select from account for share",
			"create temporary table copy on commit drop as select * from account" })
	void transactionThatChangesNoTableMayCommit(String sql) {
		assertSucceedsWith(0,
				(context) -> this.second.executeWithoutResult((status) -> new JdbcTemplate(this.pool).execute(sql)));
	}

	@ParameterizedTest
	@Tag(Kind.EXHAUSTIVE)
	@ValueSource(strings = { "update account set id = 0", "truncate account", "drop table account",
			"with gone as (delete from account returning id) select from gone" })
	void everyChangeOfATableIsRefused(String sql) {
		assertThat(
				run((context) -> this.second.executeWithoutResult((status) -> new JdbcTemplate(this.pool).execute(sql)))
					.state())
			.isEqualTo(JobState.FAILED);
		assertThat(database.jdbc().queryForList("select id from account", Integer.class)).containsExactly(1);
	}

	@Test
	void enqueueOnTheSecondPoolJoinsTheHandlersTransaction() {
		assertSucceedsWith(0, (context) -> this.second.execute((status) -> enqueueMail()));
		assertThat(mails()).isOne();
	}

	@Test
	void effectMayEnqueueInItsTransactionOnTheSecondPool() {
		assertSucceedsWith(1, (context) -> context.effect("book", UUID.class, () -> this.second.execute((status) -> {
			book(this.pool);
			return enqueueMail();
		})));
		assertThat(mails()).isOne();
	}

	@Test
	void unrelatedDatabaseMayCommitAndIsAskedOnce() {
		try (TestDatabase unrelated = TestDatabase.create("empty", (dataSource) -> {
		})) {
			new JdbcTemplate(unrelated.dataSource()).execute("create table booking (name text)");
			StatementCounter counter = StatementCounter.on(unrelated.dataSource());
			assertSucceedsWith(0, (context) -> SecondPoolIntegrationTests.transactionOn(counter.dataSource())
				.executeWithoutResult((status) -> book(counter.dataSource())));
			assertThat(counter.commits()).isEqualTo(3);
			assertThat(counter.statements()).isEqualTo(4);
		}
	}

	private void assertSucceedsWith(int bookings, Consumer<JobContext> work) {
		assertThat(run(work).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(bookings()).isEqualTo(bookings);
	}

	private JobDetails run(Consumer<JobContext> work) {
		Workhorse node = database.builder().handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			work.accept(job);
			if (job.attempt() < 3) {
				throw new IllegalStateException("The bank is closed");
			}
			return null;
		}).maxAttempts(3).inTransaction()).manual().build();
		node.start();
		try {
			UUID id = node.queue().enqueue(this.type, "x");
			for (int i = 0; i < 3; i++) {
				Nodes.runDue(node);
				database.clock().advance(Duration.ofMinutes(5));
			}
			return node.jobs().find(id).orElseThrow();
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	private UUID enqueueMail() {
		return database.builder().build().queue().enqueue(this.type + ".mail", "x");
	}

	private long mails() {
		return database.count("job where type = '" + this.type + ".mail'");
	}

	private Integer commitBooking() {
		return this.second.execute((status) -> book(this.pool));
	}

	private static int book(DataSource dataSource) {
		return new JdbcTemplate(dataSource).update("insert into booking values ('x')");
	}

	private static int bookings() {
		return database.jdbc().queryForObject("select count(*) from booking", Integer.class);
	}

}
