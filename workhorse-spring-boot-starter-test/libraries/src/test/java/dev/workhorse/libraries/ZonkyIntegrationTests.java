package dev.workhorse.libraries;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import io.zonky.test.db.AutoConfigureEmbeddedDatabase;
import io.zonky.test.db.AutoConfigureEmbeddedDatabase.DatabaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Zonky's test database records the statements of the start, and fails on {@code null} in
 * an array and on JDBC's savepoints.
 */
@Tag(Kind.COMPATIBILITY)
@SpringBootTest
@DirtiesContext
@AutoConfigureEmbeddedDatabase(provider = DatabaseProvider.EMBEDDED)
class ZonkyIntegrationTests {

	@Autowired
	private Shop shop;

	@Test
	void subscriberRuns(@Autowired Conductor conductor) {
		conductor.emit("ordered", 1);
		Polling.await("the subscriber").until(() -> this.shop.calls.contains("ship"));
	}

	@Test
	void scheduleRuns() {
		Polling.await("the schedule").until(() -> this.shop.calls.contains("tick"));
	}

	@Test
	void applicationRunsAJobAndStoresSchedulesWhileItStarts(@Autowired JdbcTemplate jdbc) {
		assertThat(this.shop.calls).contains("seed");
		assertThat(jdbc.queryForList("select concurrency_key from workhorse.recurring_job where type = 'seed'",
				String.class))
			.containsExactlyInAnyOrder("NULL", "a \"b\", {c} \\ d");
	}

	@Test
	void runnerEnqueuesABatch(@Autowired JdbcTemplate jdbc) {
		assertThat(jdbc.queryForObject("select count(*) from workhorse.job where type = 'batch'", Integer.class))
			.isEqualTo(2);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		@Bean
		@DependsOn("workhorseLifecycle")
		Seeding seeding(Queue queue, RecurringJobs schedules) {
			return new Seeding(queue, schedules, this.calls);
		}

		@Bean
		ApplicationRunner batch(Queue queue) {
			return (arguments) -> queue
				.enqueueAll(Collections.nCopies(2, new EnqueueRequest("batch", null, EnqueueOptions.defaults())));
		}

		@JobHandler("seed")
		void seed(Seed seed) {
			this.calls.add("seed");
		}

		@JobHandler(value = "ship", event = "ordered")
		void ship() {
			this.calls.add("ship");
		}

		@JobHandler("tick")
		@Recurring(every = "1s")
		void tick() {
			this.calls.add("tick");
		}

	}

	/**
	 * Starts after the worker, while Zonky still records. A runner would come too late.
	 */
	record Seeding(Queue queue, RecurringJobs schedules, List<String> calls) implements SmartLifecycle {

		@Override
		public void start() {
			this.queue.enqueue("seed", new Seed("ada"));
			this.schedules.put("word", "seed", new Seed("NULL"), Recurrence.every(Duration.ofDays(1)));
			this.schedules.put("signs", "seed", new Seed("a \"b\", {c} \\ d"), Recurrence.every(Duration.ofDays(1)));
			Polling.await("the first job").until(() -> this.calls.contains("seed"));
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	record Seed(@ConcurrencyKey String customer) {
	}

}
