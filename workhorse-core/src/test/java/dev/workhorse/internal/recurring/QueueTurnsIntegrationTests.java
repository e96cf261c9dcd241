package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import dev.workhorse.CoreDatabase;
import dev.workhorse.recurring.Recurrence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * More recurring jobs of one queue are due than the 1,000 that a round takes.
 */
class QueueTurnsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void otherQueueHasItsTurnBeforeTheRestOfThem() {
		database.clock().freezeAt(Instant.parse("2026-12-01T00:30:00Z"));
		Dispatchers dispatchers = new Dispatchers(database);
		dispatchers.api().put("before", "work", 0, Recurrence.cron("0 59 * * * *").queue("other"));
		dispatchers.api().put("behind", "work", 0, Recurrence.cron("1 0 * * * *").queue("other"));
		database.jdbc().update("""
				insert into workhorse.recurring_job
				  (name, type, queue, payload, priority, options, every_s, zone, overlap, catch_up, next_at)
				select 'customer-' || n, 'work', 'flood', '1', 0, '{}', 3600, 'UTC', false, true, '2026-12-01 01:00Z'
				from generate_series(1, 2000) as n""");
		database.clock().advance(Duration.ofMinutes(30).plusSeconds(1));
		RecurringDispatcher node = dispatchers.start(Map.of());

		assertThat(node.round()).isZero();
		assertThat(node.round()).isZero();
		assertThat(jobsOf("other")).isEqualTo(2);
		assertThat(jobsOf("flood")).isEqualTo(999);

		assertThat(node.round()).isZero();
		assertThat(jobsOf("flood")).isEqualTo(1_999);

		node.round();
		assertThat(jobsOf("flood")).as("no round is spent on queues with nothing due").isEqualTo(2_000);
	}

	private static long jobsOf(String queue) {
		return database.jdbc().queryForObject("select count(*) from workhorse.job where queue = ?", Long.class, queue);
	}

}
