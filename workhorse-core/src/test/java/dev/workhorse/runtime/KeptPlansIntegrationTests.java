package dev.workhorse.runtime;

import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that PostgreSQL keeps the plans of the worker's loops on a connection without the
 * worker's planner settings, as behind a pooler.
 */
@Tag(Kind.COST)
class KeptPlansIntegrationTests {

	/**
	 * The driver prepares a statement at its fifth call, and PostgreSQL then tries five
	 * plans for the given values.
	 */
	private static final int ROUNDS = 15;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final HikariDataSource session = database.database()
		.newDataSource((config) -> config.setMaximumPoolSize(1));

	private final Workhorse node = Workhorse.builder(this.session)
		.manual()
		.pollInterval(Duration.ofMinutes(1))
		.handler(HandlerDefinition.of("mail", String.class, (payload, job) -> null))
		.build();

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void searchForDueJobsKeepsItsPlan() {
		this.node.start();
		for (int round = 0; round < ROUNDS; round++) {
			Loops.of(this.node).step(JobPromoter.class);
		}
		assertThat(callsWithAKeptPlan("as leases_expired")).isPositive();
	}

	@Test
	void searchForDueRecurringJobsKeepsItsPlan() {
		this.node.start();
		for (int round = 0; round < ROUNDS; round++) {
			Loops.of(this.node).fireSchedules();
		}
		assertThat(callsWithAKeptPlan("as earlier_one_runs")).isPositive();
	}

	private Long callsWithAKeptPlan(String part) {
		return new JdbcTemplate(this.session).queryForObject(
				"select generic_plans from pg_prepared_statements where strpos(statement, ?) > 0", Long.class, part);
	}

}
