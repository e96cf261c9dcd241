package dev.workhorse.test;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.UUID;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Without a transaction of the test, everything is committed, and gone before the next
 * test.
 */
@SpringBootTest(classes = Shop.class)
class JobTesterIntegrationTests {

	@Autowired
	private JobTester jobs;

	@Autowired
	private Queue queue;

	@Autowired
	private Conductor conductor;

	@Autowired
	private RecurringJobs recurringJobs;

	@Autowired
	private JdbcTemplate jdbc;

	@BeforeEach
	void jobsOfEarlierTestsAreGone() {
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@Test
	void everyRetryComesUntilTheJobIsADeadLetter() {
		this.queue.enqueue("note.fail", "x");
		assertThat(this.jobs.ignoringFailures().advance(Duration.ofDays(60))).isEqualTo(25);
		assertThat(this.jobs).hasFailed("note.fail").withError(IllegalArgumentException.class).once();
	}

	@Test
	void clockStandsStillUntilItIsMoved() {
		Instant start = this.jobs.now();
		this.queue.enqueue("note.add", "later", EnqueueOptions.defaults().delay(Duration.ofHours(1)));
		assertThat(this.jobs).hasEnqueued("note.add").dueIn(Duration.ofHours(1));
		assertThat(this.jobs.runDue()).isZero();
		assertThat(this.jobs.advance(Duration.ofHours(1).minusMillis(1))).isZero();
		assertThat(this.jobs.advance(Duration.ofMillis(1))).isOne();
		assertThat(this.jobs.now()).isEqualTo(start.plus(Duration.ofHours(1)));
	}

	@Test
	void computedDelayIsDueInThatDelayAndRunsOnceItsRoundedTimeHasCome() {
		Duration delay = Duration.ofHours(1).dividedBy(7);
		this.queue.enqueue("note.add", "later", EnqueueOptions.defaults().delay(delay));
		assertThat(this.jobs).hasEnqueued("note.add").dueIn(delay);
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> assertThat(this.jobs).hasEnqueued("note.add").dueIn(delay.minusMillis(1)));
		assertThat(this.jobs.advance(delay.plusMillis(1))).isOne();
	}

	@Test
	void overdueJobRunsAndAnAwaitWithoutTimeLeftFindsIt(@Autowired Workflows workflows) {
		Duration over = Duration.ofSeconds(-1);
		UUID job = this.queue.enqueue("note.add", "now", EnqueueOptions.defaults().delay(over));
		assertThat(workflows.await(job, Void.class, over)).isNull();
		assertThat(this.jdbc.queryForList("select text from note", String.class)).containsExactly("now");
	}

	@Test
	void jobIsDueAtTheTimeOfTheTesterButNotAMomentLater() {
		this.queue.enqueue("note.add", "later", EnqueueOptions.defaults().runAt(this.jobs.now().plusMillis(1)));
		assertThat(this.jobs.runDue()).isZero();
		this.queue.enqueue("note.add", "now", EnqueueOptions.defaults().runAt(this.jobs.now()));
		assertThat(this.jobs.runDue()).isOne();
	}

	@Test
	void burstBecomesOneJobWhenItsWindowIsOver() {
		for (int i = 0; i < 3; i++) {
			this.queue.enqueue("note.add", "burst " + i,
					EnqueueOptions.debounce(Debounce.reset("burst", Duration.ofMinutes(5))));
			this.jobs.advance(Duration.ofMinutes(1));
		}
		assertThat(this.jobs).hasEnqueued("note.add").withPayload("burst 2").dueIn(Duration.ofMinutes(4)).once();
		assertThat(this.jobs.advance(Duration.ofMinutes(4))).isOne();
	}

	@RepeatedTest(2)
	void recurringJobRunsOnlyWhenAsked() {
		RecurringJob job = this.recurringJobs.find("note.tidy").orElseThrow();
		assertThat(job.lastJob()).isNull();
		assertThat(job.pause()).as("by the test before").isNull();
		assertThat(this.jobs.advance(Duration.ofDays(1))).isZero();
		assertThat(this.jobs.runNext("note.tidy")).isOne();
		assertThat(this.jobs.runDue()).isZero();
		assertThat(this.jdbc.queryForList("select text from note", String.class))
			.containsExactly("tidied up for note.tidy");
		assertThatIllegalArgumentException().isThrownBy(() -> this.jobs.runNext("nobody"))
			.withMessageContaining("'nobody'; use one of [")
			.withMessageContaining("note.tidy");
		this.recurringJobs.pause("note.tidy", new Audit("test", "left behind"));
	}

	@RepeatedTest(2)
	void scheduleIsOnTimeHoweverOldTheContextIs(@Autowired Jobs operations,
			@Value("${workhorse.schema.name}") String schema) {
		assertThat(this.recurringJobs.find("note.tidy").orElseThrow().nextTimes()).hasSize(3)
			.allMatch(this.jobs.now()::isBefore);
		assertThat(operations.issues().items()).isEmpty();
		this.jdbc.execute("""
				update %s.recurring_job
				set next_at = next_at - interval '1 day', declared_until = declared_until - interval '1 day'
				""".formatted(schema));
	}

	@RepeatedTest(2)
	void scheduleIsOnTimeHoweverFarAnEarlierTestHasMovedIt(@Autowired Jobs operations) {
		assertThat(operations.issues().items()).isEmpty();
		this.jobs.advance(Duration.ofDays(400));
		assertThat(this.jobs.runNext("note.tidy")).isOne();
	}

	@Test
	void fixedDelayRunsWhenAskedUpToItsEnd() {
		Instant start = this.jobs.now();
		this.recurringJobs.put("trial", "note.tidy", null,
				Recurrence.fixedDelay(Duration.ofHours(1)).until(start.plus(Duration.ofDays(1))));
		assertThat(this.jobs.advance(Duration.ofHours(2))).isZero();
		assertThat(this.jobs.runNext("trial")).isOne();
		RecurringJob job = this.recurringJobs.find("trial").orElseThrow();
		assertThat(job.lastJob().planned()).isEqualTo(start.plus(Duration.ofHours(2)));
		assertThat(job.nextTimes()).containsExactly(start.plus(Duration.ofHours(3)));
		assertThat(this.jobs.runNext("trial")).isOne();
		assertThat(this.jobs.advance(Duration.ofDays(1))).isZero();
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.runNext("trial"))
			.withMessageContaining("'trial' ended at");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void dueJobThatNothingHandlesIsNamed(CapturedOutput output) {
		this.queue.enqueue("note.ad", "misspelt");
		assertThat(this.jobs.runDue()).isZero();
		assertThat(output).contains("Job 'note.ad' is due, but this test has no @JobHandler for it", "note.add");
	}

	@Test
	void oneJobRunsWhenAskedHoweverLateItIsDue() {
		UUID later = this.queue.enqueue("note.add", "later", EnqueueOptions.defaults().delay(Duration.ofDays(9)));
		this.queue.enqueue("note.add", "now");
		this.jobs.run(later);
		assertThat(this.jdbc.queryForList("select text from note", String.class)).containsExactly("later");
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run(later))
			.withMessageContaining("it is succeeded");
	}

	@Test
	void handlerRunsWithoutAJob() {
		this.jobs.run("note.add", "alone");
		assertThat(this.jdbc.queryForList("select text from note", String.class)).containsExactly("alone");
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@Test
	void waitingForWorkersThatDoNotExistIsExplained() {
		assertThatIllegalStateException().isThrownBy(this.jobs::awaitDone).withMessageContaining("runDue()");
	}

	@Test
	void unknownTypeIsExplained() {
		UUID job = this.queue.enqueue("note.missing", "x");
		assertThat(this.jobs.runDue()).isZero();
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run(job))
			.withMessageContaining("No @JobHandler for 'note.missing' in this test");
	}

	@Test
	void keysOfBothEntryPointsCanBeAsserted() {
		this.queue.enqueue("note.add", "a", EnqueueOptions.idempotencyKey("key-a"));
		this.conductor.invoke("note.add", "b", InvokeOptions.latest("key-b"));
		assertThat(this.jobs).hasEnqueued("note.add").withKey("key-a").withPayload("a").once();
		assertThat(this.jobs).hasEnqueued("note.add").withKey("key-b").withPayload("b").once();
	}

	@Test
	void failureSaysWhichPartDoesNotMatchAndWhatWasEnqueued() {
		this.queue.enqueue("note.add", "a");
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> assertThat(this.jobs).hasEnqueued("note.add").withPayload("b"))
			.withMessageContaining("Expected a job 'note.add' with payload \"b\", but the payload does not match")
			.withMessageContaining("note.add \"a\", ready");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> assertThat(this.jobs).hasEnqueued("note.ad"))
			.withMessageContaining("Expected a job 'note.ad', but there is none")
			.withMessageContaining("note.add \"a\", ready");
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> assertThat(this.jobs).hasNotEnqueued("note.add"))
			.withMessageContaining("note.add \"a\", ready");
	}

	@Test
	void numbersOfPayloadsAreComparedByValue() {
		this.queue.enqueue("other", new Shop.Remind(1, new BigDecimal("2.50")));
		assertThat(this.jobs).hasEnqueued("other")
			.withPayload(new Shop.Remind(1, new BigDecimal("2.5")))
			.withPayloadAt("/invoiceId", 1);
	}

	@Test
	void payloadIsFoundInItsFullerForm() {
		ZonedDateTime time = ZonedDateTime.parse("2027-01-01T00:30+01:00[Europe/Berlin]");
		this.queue.enqueue("other", List.of(time, Month.MARCH));
		assertThat(this.jobs).hasEnqueued("other")
			.withPayload(List.of(time, Month.MARCH))
			.withPayloadAt("/0", time)
			.withPayloadAt("/1", Month.MARCH);
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> assertThat(this.jobs).hasEnqueued("other").withPayloadAt("/0", time.plusHours(1)));
	}

}
