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
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The warnings of {@code docs/learning/enqueue-and-transactions.md} and
 * {@code docs/learning/exactly-once-effects.md}.
 */
@Tag(Kind.DOCS)
class TransactionTrapsDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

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

	@Test
	void jobAndJdbisRowShareSpringsTransaction() {
		TestJobStore.application(database).run((context) -> {
			DataSource dataSource = context.getBean(DataSource.class);
			// tag::jdbi[]
			Jdbi jdbi = Jdbi.create(new TransactionAwareDataSourceProxy(dataSource));
			// end::jdbi[]
			JdbcTemplate jdbc = new JdbcTemplate(dataSource);
			jdbc.execute("create table invoice (id integer)");
			TransactionTemplate transaction = new TransactionTemplate(
					context.getBean(PlatformTransactionManager.class));
			for (boolean commit : new boolean[] { false, true }) {
				UUID job = transaction.execute((status) -> {
					jdbi.useHandle((handle) -> handle.execute("insert into invoice values (1)"));
					UUID id = context.getBean(Queue.class).enqueue("invoice.capture", 1);
					if (!commit) {
						status.setRollbackOnly();
					}
					return id;
				});
				assertThat(context.getBean(Jobs.class).find(job).isPresent()).isEqualTo(commit);
				assertThat(jdbc.queryForObject("select exists (select from invoice)", Boolean.class)).isEqualTo(commit);
			}
		});
	}

	@Test
	void handleThatWasOpenedEarlierCommitsWithoutTheJob() {
		TestJobStore.application(database).run((context) -> {
			Jdbi jdbi = Jdbi.create(new TransactionAwareDataSourceProxy(context.getBean(DataSource.class)));
			jdbi.useHandle((handle) -> {
				handle.execute("create table receipt (id integer)");
				UUID job = new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
					.execute((status) -> {
						handle.execute("insert into receipt values (1)");
						UUID id = context.getBean(Queue.class).enqueue("invoice.capture", 1);
						status.setRollbackOnly();
						return id;
					});
				assertThat(context.getBean(Jobs.class).find(job)).isEmpty();
				assertThat(handle.select("select id from receipt").mapTo(Integer.class).list()).containsExactly(1);
			});
		});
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
