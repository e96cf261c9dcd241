package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.recurring.Dispatchers;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A recovered occurrence never runs concurrently with its schedule. Each run takes 25
 * minutes of an hourly schedule.
 */
@Tag(Kind.EXHAUSTIVE)
class RecoverOccurrencesIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final Recurrence HOURLY = Recurrence.every(Duration.ofHours(1));

	private RuntimeException failure = new PermanentFailureException("The provider is down");

	RecoverOccurrencesIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@EnumSource
	void occurrencesRecoverOneAtATimeOldestFirst(Recovery recovery) {
		failThreeTimes(HOURLY);
		pass(20);
		assertThat(recovery.all(this.jobs)).isEqualTo(3);
		repairAndRun();
		// The occurrence of 04:00 comes due during the second one and is skipped.
		pass(25, 15, 10, 25, 25);
		assertThat(this.effects).containsExactly("begin 1", "end 1", "begin 2", "end 2", "begin 3", "end 3", "begin 5");
	}

	@ParameterizedTest
	@EnumSource
	void waitsForTheCurrentOccurrenceWhateverOperatorsDo(Recovery recovery) {
		List<UUID> dead = failThreeTimes(HOURLY);
		this.down = false;
		pass(60);
		this.jobs.cancel(recovery.one(this.jobs, dead.get(0)), ADA);
		this.jobs.runNow(recovery.one(this.jobs, dead.get(1)), ADA);
		runDue();
		this.node.recurringJobs().remove("report");
		pass(1, 24, 25);
		assertThat(this.effects).containsExactly("begin 4", "end 4", "begin 2", "end 2");
	}

	@Test
	void occurrenceInBackoffLetsTheNextOneRunAndContinuesLater() {
		failThreeTimes(HOURLY);
		this.failure = new RetryLaterException("Busy", Duration.ofMinutes(70));
		Recovery.RETRY.all(this.jobs);
		runDue();
		this.down = false;
		pass(60, 10, 15, 25);
		assertThat(this.effects).containsExactly("begin 4", "end 4", "begin 1", "end 1", "begin 2");
	}

	@Test
	void occurrencesThatMayOverlapRecoverTogether() {
		failThreeTimes(HOURLY.overlap(true));
		Recovery.RETRY.all(this.jobs);
		repairAndRun();
		assertThat(this.effects).containsExactly("begin 1", "begin 2", "begin 3");
	}

	@ParameterizedTest
	@EnumSource
	void occurrenceOfAnIdleScheduleIsReadyAtOnce(Recovery recovery) {
		UUID recovered = recovery.one(this.jobs, failThreeTimes(HOURLY).get(0));
		assertThat(job(recovered).state()).isEqualTo(JobState.READY);
	}

	@Test
	void recoveredOccurrenceNeverRunsAfterOneWithANewerPayload() {
		UUID old = failThreeTimes(HOURLY).get(0);
		this.failure = new RetryLaterException("Busy", Duration.ofMinutes(70));
		Recovery.RETRY.one(this.jobs, old);
		runDue();
		this.down = false;
		this.node.recurringJobs().put("report", "report", "2", HOURLY);
		pass(60, 25, 25);
		assertThat(this.effects).containsExactly("begin 4", "end 4");
		assertThat(this.node.workflows().await(old, String.class, Duration.ofSeconds(30))).isEqualTo("end 4");
	}

	@Test
	void retriedOccurrencesKeepTheirPlacesInAnOrderedKey() {
		failThreeTimes(HOURLY.concurrencyKey("ada"));
		this.node.queue().enqueue("work", "plain", EnqueueOptions.defaults().concurrencyKey("ada"));
		database.clock().advance(Duration.ofHours(1));
		new Dispatchers(database).run();
		Recovery.RETRY.all(this.jobs);
		runInOrder(5);
		assertThat(this.effects).containsExactly("begin 1", "end 1", "begin 2", "end 2", "begin 3", "end 3", "plain",
				"begin 4", "end 4");
	}

	@Test
	void blockedOccurrenceDoesNotBlockTheRunThatItWaitsFor() {
		UUID dead = failThreeTimes(HOURLY.concurrencyKey("ada")).get(0);
		database.transaction().executeWithoutResult((status) -> Recovery.RETRY.one(this.jobs, dead));
		// The next run comes due before a node has released the retried one.
		database.clock().advance(Duration.ofHours(1));
		new Dispatchers(database).run();
		runInOrder(3);
		assertThat(this.effects).containsExactly("begin 4", "end 4", "begin 1", "end 1");
	}

	private void runInOrder(int rounds) {
		this.down = false;
		Workhorse ordered = database.builder()
			.manual()
			.workOn("default", 1)
			.ordered("default")
			.handlers(() -> this.handlers)
			.build();
		ordered.start();
		try {
			for (int round = 0; round < rounds; round++) {
				for (int runs = 0; ordered.runNext().isPresent(); runs++) {
					assertThat(runs).isLessThan(10);
				}
				database.clock().advance(Duration.ofMinutes(25));
			}
		}
		finally {
			ordered.stop(Duration.ZERO);
		}
	}

	@Test
	void dependentFollowsTheOccurrenceThatReplacedItsPrerequisite() {
		this.node.recurringJobs().put("report", "work", "report", HOURLY);
		database.clock().advance(Duration.ofHours(1));
		new Dispatchers(database).run();
		UUID first = database.jdbc().queryForObject("select id from workhorse.job", UUID.class);
		this.node.queue().enqueue("work", "mail", EnqueueOptions.defaults().after(first));
		pass(60);
		assertThat(this.effects).containsExactly("report", "mail");
	}

	private List<UUID> failThreeTimes(Recurrence recurrence) {
		handle(HandlerDefinition.of("report", String.class, (payload, job) -> {
			if (this.down) {
				throw this.failure;
			}
			long hour = Duration.between(START, Objects.requireNonNull(job.occurrence()).planned()).toHours();
			job.checkpoint("begin", String.class, () -> effect("begin " + hour));
			job.sleep("work", Duration.ofMinutes(25));
			return effect("end " + hour);
		}).maxAttempts(2));
		this.node.recurringJobs().put("report", "report", "1", recurrence);
		pass(60, 60, 60);
		return this.jobs.deadLetters(ALL, null, 10)
			.items()
			.stream()
			.sorted(Comparator.comparing(DeadLetter::failedAt))
			.map(DeadLetter::id)
			.toList();
	}

	private void pass(int... minutes) {
		for (int step : minutes) {
			database.clock().advance(Duration.ofMinutes(step));
			new Dispatchers(database).run();
			runDue();
		}
	}

}
