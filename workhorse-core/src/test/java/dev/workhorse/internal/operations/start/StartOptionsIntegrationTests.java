package dev.workhorse.internal.operations.start;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobType;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartResult.Outcome;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the options that a copy keeps, and for the queue of a new job.
 */
class StartOptionsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit ADA = new Audit("ada", "by hand");

	private static final StartOptions KEEP = new StartOptions(null, null, true);

	private static final Recurrence DAILY = Recurrence.every(Duration.ofDays(1));

	private static final RetryPolicy HOURLY = RetryPolicy.fixed(Duration.ofHours(1));

	private final String requestId = database.unique("start");

	private final Workhorse node = database.builder()
		.manual()
		.handler(failing("payout"))
		.handler(failing("twice").maxAttempts(2))
		.handler(failing("scheduled").recurring(DAILY.queue("provider")))
		.handler(failing("subscribed").subscribedTo(Subscription.to("paid").queue("events")))
		.handler(failing("ambiguous").recurring("one", DAILY.queue("provider")).recurring("other", DAILY))
		.handler(HandlerDefinition.of(Mail.class, (mail, job) -> null).recurring(DAILY.queue("provider")))
		.build();

	private final JobStarts starts = Internals.of(this.node).jobStarts();

	@BeforeEach
	void start() {
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void copyKeepsTheOptionsOfTheRequestOverThoseOfTheHandler() {
		UUID original = this.node.queue()
			.enqueue("twice", 1,
					EnqueueOptions.defaults()
						.maxAttempts(1)
						.retryPolicy(HOURLY)
						.executionTimeout(Duration.ofMinutes(2))
						.priority(7));
		UUID copy = start("twice", original, KEEP).jobId();
		assertThat(this.starts.inheritanceOf(copy))
			.contains(new Inheritance("default", null, List.of(), Map.of(), 7, 1, HOURLY, Duration.ofMinutes(2)));
		assertThat(stateAfterOneAttempt(copy)).isEqualTo(JobState.FAILED);
	}

	@Test
	void copyKeepsItsOptionsWithoutBeingAsked() {
		UUID original = this.node.queue().enqueue("payout", 1, EnqueueOptions.defaults().maxAttempts(1).priority(7));
		UUID copy = start("payout", original, StartOptions.NONE).jobId();
		assertThat(stateAfterOneAttempt(copy)).isEqualTo(JobState.FAILED);
		assertThat(database.jobs().find(copy).orElseThrow().priority()).isEqualTo(7);
	}

	@Test
	void copyGetsTheDefaultsIfAskedNotToKeepOptions() {
		UUID original = this.node.queue().enqueue("payout", 1, EnqueueOptions.defaults().maxAttempts(1).priority(7));
		UUID copy = start("payout", original, new StartOptions(null, null, false)).jobId();
		assertThat(stateAfterOneAttempt(copy)).isEqualTo(JobState.SCHEDULED);
		assertThat(database.jobs().find(copy).orElseThrow().priority()).isZero();
		assertThat(start("payout", original, KEEP).outcome()).isEqualTo(Outcome.REQUEST_ID_OF_ANOTHER_JOB);
	}

	@ParameterizedTest
	@CsvSource({ "payout, FAILED", "twice, SCHEDULED" })
	void copyKeepsTheDefaultOfAnotherNodeUnlessTheHandlerOverridesIt(String type, JobState state) {
		UUID original = database.builder().maxAttempts(1).build().queue().enqueue(type, 1);
		assertThat(stateAfterOneAttempt(original)).isEqualTo(state);
		assertThat(stateAfterOneAttempt(start(type, original, KEEP).jobId())).isEqualTo(state);
	}

	@ParameterizedTest
	@CsvSource({ "payout, default", "scheduled, provider", "subscribed, events", "mail, outbox", "ambiguous," })
	void presetIsTheDeclaredQueue(String type, String queue) {
		assertThat(this.starts.queues().of(type).preset()).isEqualTo(queue);
	}

	@Test
	void declaredQueueIsAllowedWithoutAWorkerAndIsPartOfTheRequest() {
		assertThat(this.starts.queues().of("scheduled").served()).doesNotContain("provider");
		UUID job = start("scheduled", null, new StartOptions("provider", "acme", false)).jobId();
		assertThat(this.starts.inheritanceOf(job).orElseThrow())
			.extracting(Inheritance::queue, Inheritance::concurrencyKey)
			.containsExactly("provider", "acme");
		assertThat(List.of(new StartOptions(null, "acme", false), new StartOptions("provider", "other", false)))
			.allSatisfy((other) -> assertThat(start("scheduled", null, other).outcome())
				.isEqualTo(Outcome.REQUEST_ID_OF_ANOTHER_JOB));
	}

	@Test
	void requestWithoutChoicesHasTheQueueOfItsTypeAndTheContentOfOlderNodes() {
		StartRequest request = new StartRequest(this.requestId, "scheduled", "1", null, false, null, ADA);
		assertThat(database.jobs().find(this.starts.start(request).jobId()).orElseThrow().queue()).isEqualTo("default");
		assertThat(request.content()).containsExactly("scheduled", "null", "1");
	}

	@Test
	void queueOfAnotherNodeIsAllowedOnlyForItsTypesAndWhileItRuns() {
		StartOptions bank = new StartOptions("bank", null, false);
		database.jdbc()
			.update("""
					insert into workhorse.worker (version, id, name, queues, types, max_attempts, cancelled_retention_ms, slots, started_at, alive_until)
					values ('test', gen_random_uuid(), 'bank', '{bank}', '{payout}', '{}', '{}', 1, now(), workhorse.clock() + '1 hour')""");
		assertThatExceptionOfType(StartRefusedException.class).isThrownBy(() -> start("twice", null, bank))
			.withMessageContaining("Choose one of: default");
		assertThat(this.starts.queues().of("payout").preset()).isEqualTo("bank");
		assertThat(start("payout", null, bank).outcome()).isEqualTo(Outcome.CREATED);

		database.jdbc()
			.update("update workhorse.worker set alive_until = now() - interval '1 hour' where name = 'bank'");
		assertThat(this.starts.queues().of("payout").allowed()).doesNotContain("bank");
		assertThat(start("payout", null, bank).outcome()).isEqualTo(Outcome.REPEATED);
	}

	private static HandlerDefinition failing(String type) {
		return HandlerDefinition.of(type, Integer.class, (amount, job) -> {
			throw new IllegalStateException("The bank is down");
		});
	}

	private StartResult start(String type, UUID original, StartOptions options) {
		return this.starts.start(new StartRequest(this.requestId, type, "1", original, false, null, ADA, options));
	}

	private JobState stateAfterOneAttempt(UUID job) {
		assertThat(this.node.run(job)).isPresent();
		return database.jobs().find(job).orElseThrow().state();
	}

	@JobType(value = "mail", queue = "outbox")
	record Mail(String to) {
	}

}
