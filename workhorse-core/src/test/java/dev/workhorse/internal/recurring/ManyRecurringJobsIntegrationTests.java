package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import dev.workhorse.CoreDatabase;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One recurring job for each of many customers.
 */
class ManyRecurringJobsIntegrationTests {

	private static final int CUSTOMERS = TestSize.of(2_000, 10_000);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@Test
	@Tag(Kind.COST)
	void thousandsThatAreDueInTheSameSecondTakeSeconds() {
		Instant start = Instant.parse("2026-12-01T00:30:00Z");
		database.clock().freezeAt(start);
		Dispatchers dispatchers = new Dispatchers(database);
		database.transaction().executeWithoutResult((status) -> {
			for (int i = 0; i < CUSTOMERS; i++) {
				dispatchers.api().put("customer-" + i, "work", i, Recurrence.cron("@hourly"));
			}
		});
		RecurringDispatcher node = dispatchers.start(Map.of());
		for (int hour = 1; hour <= 3; hour++) {
			database.clock().advance(Duration.ofHours(1));
			Duration begin = PostgresServer.shared().workTime();
			Duration wait = node.round();
			while (wait.isZero()) {
				wait = node.round();
			}
			assertThat(PostgresServer.shared().workTime().minus(begin)).as("work of node and database")
				.isLessThan(Duration.ofSeconds(20));
		}
		assertThat(database.jdbc().queryForObject("""
				select count(*)
				from workhorse.recurring_job
				join workhorse.job on job.id = last_job_id
				where (job.payload #>> '{}') = substr(name, 10)
				""", Integer.class)).isEqualTo(CUSTOMERS);
	}

}
