package dev.workhorse.boot3;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Framework 6.2 reports the transactions of a second pool as version 7 does.
 */
class SecondPoolOnBoot3IntegrationTests {

	@AutoClose
	private final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	@Test
	void enqueueJoinsItAndAHandlerCannotCommitThroughIt() {
		DataSource other = new DriverManagerDataSource(this.database.jdbcUrl());
		JdbcTemplate jdbc = new JdbcTemplate(other);
		jdbc.execute("create table booking (amount integer)");
		JdbcTransactionManager manager = new JdbcTransactionManager(other);
		manager.addListener(Workhorse.transactionListener());
		TransactionTemplate transaction = new TransactionTemplate(manager);
		Workhorse node = Workhorse.builder(this.database.dataSource())
			.handler(HandlerDefinition
				.of("book", Integer.class,
						(amount, job) -> transaction
							.execute((status) -> jdbc.update("insert into booking values (?)", amount)))
				.maxAttempts(1)
				.inTransaction())
			.manual()
			.build();
		node.prepareSchema();
		node.start();
		try {
			UUID rolledBack = transaction.execute((status) -> {
				status.setRollbackOnly();
				return node.queue().enqueue("book", 1);
			});
			assertThat(node.jobs().find(rolledBack)).isEmpty();
			UUID id = transaction.execute((status) -> node.queue().enqueue("book", 2));
			node.runNext();
			JobDetails job = node.jobs().find(id).orElseThrow();
			assertThat(job.state()).isEqualTo(JobState.FAILED);
			assertThat(job.errors().get(0).message()).contains("second pool");
			assertThat(jdbc.queryForList("select amount from booking", Integer.class)).isEmpty();
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

}
