package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJob.LastJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the spans that {@code schedules.md} and {@code retention.md} promise after an
 * operator has acted on a schedule. To a schedule, a restored backup looks like hours in
 * which no node was up.
 */
@Tag(Kind.DOCS)
class ScheduleSpansDocsIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "On call");

	@RegisterExtension
	static final CoreDatabase database = CoreDatabase.frozenAt(at("00:30"));

	private final String name = database.unique("settle");

	private final RecurringJobs schedules = database.builder().build().recurringJobs();

	private final List<Optional<Occurrence>> runs = new CopyOnWriteArrayList<>();

	private volatile boolean failing;

	private Workhorse node;

	@BeforeEach
	void runAtOne() {
		startNodeAt("00:30");
		startNodeAt("01:00");
		awaitRun("01:00", JobState.SUCCEEDED);
	}

	@AfterEach
	void stopNode() {
		if (this.node != null) {
			this.node.stop(Duration.ofSeconds(10));
		}
	}

	@Test
	void lateRunCoversTheSpanBetweenThePlannedTimes() {
		startNodeAt("02:20");
		assertThatSpanRuns("01:00", "02:00");
	}

	@Test
	void runNowEndsItsSpanNowAndTheNextRunStartsThere() {
		startNodeAt("01:20");
		this.schedules.runNow(this.name, AUDIT);
		assertThatSpanRuns("01:00", "01:20");
		startNodeAt("02:00");
		assertThatSpanRuns("01:20", "02:00");
	}

	@Test
	void deadLetterKeepsItsSpanAndANewJobHasNone() {
		this.failing = true;
		startNodeAt("02:00");
		UUID deadLetter = awaitRun("02:00", JobState.FAILED);
		this.failing = false;
		startNodeAt("03:00");
		assertThatSpanRuns("02:00", "03:00");
		this.node.jobs().retry(deadLetter, "again", AUDIT);
		Polling.await("the retry").until(() -> this.runs.size() == 4);
		assertThat(this.runs.get(3)).isEqualTo(this.runs.get(1));
		this.node.queue().enqueue(this.name, "copy");
		Polling.await("the new job").until(() -> this.runs.size() == 5);
		assertThat(this.runs.get(4)).isEmpty();
	}

	@Test
	void pausedScheduleDoesNotCatchUpButItsNextSpanIncludesTheLostHours() {
		stopNode();
		database.clock().freezeAt(at("03:30"));
		this.schedules.pause(this.name, AUDIT);
		startNodeAt("03:30");
		this.schedules.resume(this.name);
		assertThat(this.schedules.find(this.name).orElseThrow().nextTimes()).startsWith(at("04:00"));
		startNodeAt("04:00");
		assertThatSpanRuns("01:00", "04:00");
		assertThat(this.runs).hasSize(2);
	}

	@Test
	void cancellingTheCatchUpJobInAPausedQueueLeavesOutTheLostHours() {
		database.jobs().pause("default", AUDIT);
		startNodeAt("03:30");
		database.jobs().cancel(awaitRun("03:00", JobState.READY), AUDIT);
		database.jobs().resume("default");
		startNodeAt("04:00");
		assertThatSpanRuns("03:00", "04:00");
		assertThat(this.runs).hasSize(2);
	}

	private void startNodeAt(String time) {
		stopNode();
		database.clock().freezeAt(at(time));
		HandlerDefinition settle = HandlerDefinition.of(this.name, String.class, (payload, job) -> {
			this.runs.add(Optional.ofNullable(job.occurrence()));
			if (this.failing) {
				throw new IllegalStateException("The bank is down");
			}
			return null;
		});
		this.node = database.builder().handler(settle.maxAttempts(1).recurring(Recurrence.cron("0 0 * * * *"))).build();
		this.node.start();
	}

	private void assertThatSpanRuns(String previous, String planned) {
		awaitRun(planned, JobState.SUCCEEDED);
		Occurrence last = this.runs.get(this.runs.size() - 1).orElseThrow();
		assertThat(last.previous()).isEqualTo(at(previous));
		assertThat(last.planned()).isEqualTo(at(planned));
	}

	private UUID awaitRun(String planned, JobState state) {
		LastJob run = Polling.await("the run of " + planned)
			.until(() -> this.schedules.find(this.name).orElseThrow().lastJob(),
					(job) -> job != null && job.planned().equals(at(planned)) && job.state() == state);
		return run.id();
	}

	private static Instant at(String time) {
		return Instant.parse("2030-01-02T" + time + ":00Z");
	}

}
