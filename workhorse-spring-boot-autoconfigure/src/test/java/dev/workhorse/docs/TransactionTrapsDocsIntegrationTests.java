package dev.workhorse.docs;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The warnings of {@code docs/learning/enqueue.md} and {@code docs/learning/handlers.md}.
 */
@Tag(Kind.DOCS)
class TransactionTrapsDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	@BeforeAll
	static void createTable() {
		jdbc.execute("create table invoice (job_id uuid)");
	}

	@Test
	void jobSurvivesTheRollbackOfJdbisOwnTransaction() {
		TestJobStore.application(database).run((context) -> {
			UUID job = Jdbi.create(context.getBean(DataSource.class)).inTransaction((handle) -> {
				UUID id = context.getBean(Queue.class).enqueue("invoice.capture", 1);
				handle.rollback();
				return id;
			});
			assertThat(context.getBean(Jobs.class).find(job)).isPresent();
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void handleThatIsOpenedInsideSpringsTransactionSharesItWithTheJob(boolean commit) {
		TestJobStore.application(database).run((context) -> {
			Jdbi jdbi = jdbi(context.getBean(DataSource.class));
			UUID job = context.getBean(TransactionTemplate.class).execute((status) -> {
				UUID id = jdbi.withHandle((handle) -> saveInvoice(handle, context.getBean(Queue.class)));
				if (!commit) {
					status.setRollbackOnly();
				}
				return id;
			});
			assertThat(context.getBean(Jobs.class).find(job).isPresent()).isEqualTo(commit);
			assertThat(hasInvoice(job)).isEqualTo(commit);
		});
	}

	@Test
	void handleThatWasOpenedBeforeSpringsTransactionCommitsItsRowWithoutTheJob() {
		TestJobStore.application(database).run((context) -> {
			try (Handle handle = jdbi(context.getBean(DataSource.class)).open()) {
				UUID job = context.getBean(TransactionTemplate.class).execute((status) -> {
					UUID id = saveInvoice(handle, context.getBean(Queue.class));
					status.setRollbackOnly();
					return id;
				});
				assertThat(context.getBean(Jobs.class).find(job)).isEmpty();
				assertThat(hasInvoice(job)).isTrue();
			}
		});
	}

	private static Jdbi jdbi(DataSource dataSource) {
		// tag::jdbi[]
		Jdbi jdbi = Jdbi.create(new TransactionAwareDataSourceProxy(dataSource));
		// end::jdbi[]
		return jdbi;
	}

	private static UUID saveInvoice(Handle handle, Queue queue) {
		UUID job = queue.enqueue("invoice.capture", 1);
		handle.execute("insert into invoice values (?)", job);
		return job;
	}

	private static boolean hasInvoice(UUID job) {
		return jdbc.queryForObject("select exists (select from invoice where job_id = ?)", Boolean.class, job);
	}

	@Test
	void transactionalHandlerHoldsASnapshotBeforeItsFirstStatement() {
		TestJobStore.application(database).withBean(SnapshotCounter.class).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("snapshots.count", 1);
			assertThat(context.getBean(Workflows.class).await(job, Integer.class, Duration.ofMinutes(1))).isPositive();
		});
	}

	static class SnapshotCounter {

		@JobHandler(value = "snapshots.count", transactional = true)
		Integer count() {
			// on another connection, so that the handler's own stays unused
			return Jdbi.create(database.jdbcUrl()).withHandle((handle) -> handle.select("""
					select count(*) from pg_stat_activity
					where datname = current_database() and state = 'idle in transaction' and backend_xmin is not null
					""").mapTo(Integer.class).one());
		}

	}

}
