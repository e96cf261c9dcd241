package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Each step is decided once, by the database's clock, and only by an attempt with its
 * lease.
 */
@Tag(Kind.EXHAUSTIVE)
class StepDecisionsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	StepDecisionsIntegrationTests() {
		super(database);
	}

	@Test
	void signalThatIsSentAfterTheTimeoutIsTooLate() {
		UUID job = enqueueAndRun("listen");
		database.clock().advance(HOUR.plusSeconds(1));
		this.workflows.signal(job, "answer", "late");
		runDue();
		assertThat(state(job)).isEqualTo(JobState.FAILED);
	}

	@Test
	void signalThatWasSentInTimeWinsAlthoughTheJobRunsLate() {
		UUID job = enqueueAndRun("listen");
		database.clock().advance(HOUR);
		this.workflows.signal(job, "answer", "just in time");
		advanceAndRun(HOUR);
		assertThat(this.effects).containsExactly("just in time");
	}

	@Test
	void wakingAJobDoesNotEndItsWait() {
		UUID job = enqueueAndRun("listen");
		this.jobs.runNow(job, ADA);
		runDue();
		assertThat(state(job)).isEqualTo(JobState.WAITING);
	}

	@Test
	void eventFromBeforeTheJobWasAcceptedDoesNotCount() {
		handle("order", (text, job) -> job.awaitEvent("paid", EventMatch.of("paid"), String.class));
		this.node.conductor().emit("paid", "earlier");
		database.clock().advance(Duration.ofSeconds(1));
		UUID job = enqueueAndRun("order");
		assertThat(state(job)).isEqualTo(JobState.WAITING);
	}

	@Test
	void signalCountsAlthoughTheClockHasGoneBackSinceTheJobWasAccepted() {
		UUID job = enqueue("listen", NOW);
		database.clock().freezeAt(START.minusSeconds(1));
		this.workflows.signal(job, "answer", "early");
		database.clock().freezeAt(START);
		runDue();
		assertThat(this.effects).containsExactly("early");
	}

	@ParameterizedTest
	@ValueSource(strings = { "checkpoint", "checkpoint in a transaction", "child", "signal" })
	void attemptThatWasReplacedStoresNoStep(String step) {
		handle("stale", (text, job) -> {
			this.workflows.signal(job.jobId(), "answer", text);
			database.jdbc().update("update workhorse.job_run set fence = fence + 1");
			return effect(catchThrowable(() -> take(step, job)).getClass().getSimpleName());
		});
		enqueueAndRun("stale");
		assertThat(this.effects).containsExactly("LeaseLostException");
		assertThat(database.count("checkpoint") + database.count("job_wait")).isZero();
	}

	@Test
	void attemptWhoseJobWasTakenBackStoresNoCheckpoint() {
		handle("stale", (text, job) -> {
			database.jdbc()
				.update("update workhorse.job_run set state = 'scheduled', worker = null, started_at = null, lease_until = null, run_at = run_at + interval '1 day' where job_id = ?",
						job.jobId());
			return effect(catchThrowable(() -> take("checkpoint", job)).getClass().getSimpleName());
		});
		enqueueAndRun("stale");
		assertThat(this.effects).containsExactly("LeaseLostException");
	}

	@Test
	void childThatEndedInTimeIsNotLateAlthoughItsParentRunsLate() {
		UUID parent = startImpatientParent();
		runOnly(child(parent));
		advanceAndRun(DAY);
		assertThat(state(parent)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void waitOfAnEarlierReleaseTakesALateChildUnlessItHasTimedOut() {
		UUID parent = startImpatientParent();
		database.jdbc().update("update workhorse.job_wait set strict = false");
		database.clock().advance(DAY);
		runOnly(child(parent));
		runDue();
		assertThat(state(parent)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void timeoutStaysDecidedForAWaitOfAnEarlierRelease() {
		UUID parent = startImpatientParent();
		database.clock().advance(DAY);
		runOnly(parent);
		database.jdbc().update("update workhorse.job_wait set strict = false");
		runOnly(child(parent));
		advanceAndRun(HOUR);
		assertThat(job(parent).errors()).extracting(JobDetails.AttemptError::type)
			.hasSize(2)
			.containsOnly(WaitTimeoutException.class.getName());
	}

	@Test
	void attemptThatWasReplacedEndsNoWait() {
		handle("stale", (text, job) -> {
			startChild(job, "unhandled");
			if (database.count("job_wait") > 0) {
				database.jdbc().update("update workhorse.job_run set fence = fence + 1 where job_id = ?", job.jobId());
			}
			return job.awaitChild("child", String.class, HOUR);
		});
		enqueueAndRun("stale");
		advanceAndRun(HOUR);
		assertThat(database.count("job_wait where ended_at is null")).isOne();
	}

	private void take(String step, JobContext job) {
		switch (step) {
			case "checkpoint" -> job.checkpoint("first", String.class, () -> step);
			case "child" -> startChild(job, "work");
			case "signal" -> job.awaitSignal("answer", String.class, HOUR);
			default -> database.transaction().executeWithoutResult((status) -> take("checkpoint", job));
		}
	}

	private UUID startImpatientParent() {
		handle("impatient", (type, job) -> {
			startChild(job, type);
			return job.awaitChild("child", String.class, HOUR);
		});
		UUID parent = this.node.queue().enqueue("impatient", "work", TWICE);
		runOnly(parent);
		return parent;
	}

}
