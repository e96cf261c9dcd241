package dev.workhorse.docs.laptop;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application keeps its jobs in PostgreSQL, and other data in H2.
 */
@Tag(Kind.EXHAUSTIVE)
class BesideH2IntegrationTests {

	@AutoClose
	private final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	@Test
	void transactionsOnH2AreNeitherJoinedNorRefused() {
		DataSource other = new DriverManagerDataSource(
				"jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(this.database.name()));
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
			node.runNext();
			assertThat(node.jobs().find(rolledBack).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
			assertThat(jdbc.queryForList("select amount from booking", Integer.class)).containsExactly(1);
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

}
