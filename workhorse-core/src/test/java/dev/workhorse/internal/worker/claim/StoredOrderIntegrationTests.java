package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.recurring.Dispatchers;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.recurring.Recurrence;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The order of claims while no promoter runs.
 */
class StoredOrderIntegrationTests {

	private static final QueueSettings ORDERED = QueueSettings.DEFAULTS.inOrder();

	private static final InvokeOptions.Schedulable PLAIN = InvokeOptions.defaults().concurrencyKey("key");

	private static final InvokeOptions.Schedulable LATEST = InvokeOptions.latest("thing").concurrencyKey("key");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Conductor conductor = database.conductor();

	private final PostgresClaims claims = new PostgresClaims(new SchemaJdbc(database.dataSource(), "workhorse"),
			UUID.randomUUID(), Duration.ofMinutes(1), 10_000);

	@AfterEach
	void empty() {
		database.jdbc()
			.execute(
					"truncate workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.job_event, workhorse.recurring_job");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void batchRunsInTheOrderOfItsListWhenAKeyHasAnOwner(boolean byDelayedJob) {
		this.conductor.invoke("work", 0, (byDelayedJob) ? LATEST.delay(Duration.ofHours(1)) : LATEST);
		drain(ORDERED);
		this.conductor.invokeAll(List.of(new InvokeRequest("work", 1, PLAIN), new InvokeRequest("work", 2, LATEST),
				new InvokeRequest("work", 3, PLAIN)));
		assertThat(drain(ORDERED)).containsExactly("1", "2", "3");
	}

	@Test
	void jobBehindAStartedOneKeepsItsPosition() {
		this.conductor.invoke("work", 1, LATEST);
		assertThat(claim(ORDERED)).containsExactly("1");
		this.conductor.invoke("work", 2, LATEST);
		this.conductor.invoke("work", 3, PLAIN);
		finish();
		assertThat(drain(ORDERED)).isEmpty();
		promote();
		assertThat(drain(ORDERED)).containsExactly("2", "3");
	}

	@Test
	void delayedJobTakesItsPlaceWhenItIsDue() {
		this.conductor.invoke("work", 2, PLAIN.delay(Duration.ofHours(1)));
		this.conductor.invoke("work", 1, PLAIN);
		database.clock().advance(Duration.ofHours(2));
		this.conductor.invoke("work", 3, PLAIN);
		assertThat(drain(ORDERED)).containsExactly("1");
		promote();
		assertThat(drain(ORDERED)).containsExactly("2", "3");
	}

	@Test
	void timeInThePastOvertakesNothing() {
		this.conductor.invoke("work", 1, PLAIN);
		this.conductor.invoke("work", 2, PLAIN.runAt(Instant.now().minusSeconds(3_600)));
		assertThat(drain(ORDERED)).containsExactly("1", "2");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void replacementKeepsThePlaceOfADueJob(boolean ordered) {
		this.conductor.invoke("work", 1, PLAIN);
		this.conductor.invoke("work", 0, LATEST);
		this.conductor.invoke("work", 3, PLAIN);
		this.conductor.invoke("work", 2, LATEST);
		assertThat(drain((ordered) ? ORDERED : QueueSettings.DEFAULTS)).containsExactly("1", "2", "3");
	}

	@Test
	void replacementJoinsAnotherKeyAtItsEnd() {
		this.conductor.invoke("work", 0, LATEST.concurrencyKey("other"));
		this.conductor.invoke("work", 1, PLAIN);
		this.conductor.invoke("work", 2, LATEST);
		assertThat(drain(ORDERED)).containsExactly("1", "2");
	}

	@Test
	void occurrenceHandsItsPlaceToTheNextOne() {
		Dispatchers dispatchers = new Dispatchers(database);
		database.builder().build().recurringJobs().put("hourly", "work", 0, Recurrence.cron("@hourly"));
		for (int hour = 1; hour <= 3; hour++) {
			database.clock().advance(Duration.ofHours(1));
			dispatchers.run();
			this.conductor.invoke("work", hour, PLAIN);
		}
		assertThat(drain(QueueSettings.DEFAULTS)).containsExactly("0", "1", "2", "3");
	}

	private List<String> drain(QueueSettings settings) {
		List<String> payloads = new ArrayList<>();
		while (payloads.addAll(claim(settings))) {
			finish();
		}
		return payloads;
	}

	private List<String> claim(QueueSettings settings) {
		Map<String, HandlerDefinition> handlers = Map.of("work",
				HandlerDefinition.of("work", Integer.class, (payload, job) -> null));
		return new JobClaimer("default", settings, this.claims, handlers, new OldSnapshot()).claimForFreeSlots(10)
			.jobs()
			.stream()
			.map(ClaimedJob::payload)
			.toList();
	}

	private static void finish() {
		database.jdbc()
			.queryForList("select job_id from workhorse.job_run where state = 'running'", UUID.class)
			.forEach((job) -> new Dispatchers(database).end(job, "succeeded"));
	}

	private static void promote() {
		database.jdbc().update("update workhorse.job_run set state = 'ready', after_id = null");
	}

}
