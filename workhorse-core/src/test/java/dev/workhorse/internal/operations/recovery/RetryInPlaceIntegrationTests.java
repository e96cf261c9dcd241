package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.view.DeadLetterCount;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.TimelineEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Retrying and dismissing a single dead letter.
 */
class RetryInPlaceIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RetryInPlaceIntegrationTests() {
		super(database);
	}

	@Test
	void sameJobContinuesAtTheFailedStepWithAFreshBudget() {
		List<String> attempts = new ArrayList<>();
		handle("order", (payload, job) -> {
			attempts.add(job.jobId() + "/" + job.attempt());
			job.checkpoint("pay", String.class, () -> effect("pay"));
			return call("ship");
		});
		UUID order = this.node.queue().enqueue("order", "1", EnqueueOptions.defaults().maxAttempts(2));
		runDue();
		advanceAndRun(Duration.ofHours(1));
		assertThat(this.jobs.retry(order, "ticket", ADA).jobIds()).containsExactly(order);
		runDue();
		this.down = false;
		advanceAndRun(Duration.ofHours(1));
		assertThat(this.effects).containsExactly("pay", "ship");
		assertThat(attempts).containsExactly(order + "/1", order + "/2", order + "/1", order + "/2");
		assertThat(job(order).errors()).hasSize(3);
		assertThat(this.jobs.timeline(order)).extracting(TimelineEntry::kind, TimelineEntry::by, TimelineEntry::reason)
			.contains(tuple("retried", "ada", "provider is back"));
	}

	@Test
	void requestIdRetriesAJobOnceEvenIfItFailsAgain() {
		UUID dead = enqueueAndRun("call");
		assertThat(this.jobs.retry(dead, "ticket", ADA).isRepeat()).isFalse();
		assertThat(this.jobs.retry(dead, "ticket", ADA).isRepeat()).isTrue();
		runDue();
		assertThat(this.jobs.retry(dead, "ticket", ADA).isRepeat()).isTrue();
		assertThat(this.jobs.retryAll(ALL, "ticket", ADA, true)).isZero();
		assertThat(this.jobs.retryAll(ALL, "ticket", ADA, false)).isZero();
		assertThat(this.jobs.retry(dead, "next ticket", ADA).isRepeat()).isFalse();
	}

	@Test
	void refusesJobsThatAreUnknownSucceededLiveOrRedriven() {
		UUID dead = enqueueAndRun("call");
		UUID succeeded = enqueueAndRun("work");
		UUID live = Recovery.REDRIVE.one(this.jobs, dead);
		for (UUID job : List.of(UUID.randomUUID(), succeeded, live)) {
			assertThatExceptionOfType(NotADeadLetterException.class)
				.isThrownBy(() -> this.jobs.retry(job, "ticket", ADA));
			assertThat(this.jobs.dismiss(job, ADA)).isFalse();
		}
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> this.jobs.retry(dead, "ticket", ADA))
			.returns(live, NotADeadLetterException::newerJob);
	}

	@Test
	void rollsBackWithTheCallersTransaction() {
		UUID dead = enqueueAndRun("call");
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.retry(dead, "ticket", ADA);
			status.setRollbackOnly();
		});
		assertThat(job(dead).state()).isEqualTo(JobState.FAILED);
		assertThat(this.jobs.retry(dead, "ticket", ADA).isRepeat()).isFalse();
	}

	@Test
	void earlierAttemptsStayFencedOffWhileTheClockStandsStill() {
		List<JobContext> zombies = new ArrayList<>();
		handle("haunted", (payload, job) -> {
			for (JobContext zombie : zombies) {
				assertThatExceptionOfType(LeaseLostException.class)
					.isThrownBy(() -> zombie.checkpoint("late", String.class, () -> "late"));
				effect("refused");
			}
			zombies.add(job);
			return call("done");
		});
		UUID dead = enqueueAndRun("haunted");
		Recovery.RETRY.one(this.jobs, dead);
		runDue();
		Recovery.RETRY.one(this.jobs, dead);
		repairAndRun();
		assertThat(this.effects).containsExactly("refused", "refused", "refused", "done");
	}

	@Test
	void dropsOnlyAPassedDeadlineAndTheKeyStillAnswersItsRepeat() {
		List<Boolean> hadDeadline = new ArrayList<>();
		handle("timely", (payload, job) -> {
			hadDeadline.add(job.deadline() != null);
			return call(payload);
		});
		EnqueueOptions options = EnqueueOptions.idempotencyKey("key").deadline(START.plusSeconds(60));
		UUID dead = this.node.queue().enqueue("timely", "done", options);
		runDue();
		Recovery.RETRY.one(this.jobs, dead);
		runDue();
		database.clock().advance(Duration.ofHours(1));
		Recovery.RETRY.one(this.jobs, dead);
		repairAndRun();
		assertThat(hadDeadline).containsExactly(true, true, false);
		// This node has other defaults, so the requests are compared field by field.
		assertThat(database.queue().enqueue("timely", "done", options)).isEqualTo(dead);
	}

	@Test
	void maintenanceWaitsUntilARetryHasCommitted() {
		UUID dead = enqueueAndRun("call");
		enqueueAndRun("call");
		database.clock().advance(Duration.ofDays(15));
		Maintenance maintenance = new Maintenance(database.dataSource(), "workhorse",
				new RetentionSettings(null, Duration.ofDays(14), null, null, Duration.ofMinutes(1)));
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.retry(dead, "ticket", ADA);
			assertThat(CompletableFuture.supplyAsync(maintenance::run).join().jobs()).isZero();
		});
		assertThat(maintenance.run().jobs()).isOne();
		assertThat(job(dead).state()).isEqualTo(JobState.READY);
	}

	@Test
	void dismissedDeadLetterNeedsNoAttentionUntilItFailsAgain() {
		UUID dead = enqueueAndRun("call");
		enqueueAndRun("call");
		assertThat(this.jobs.dismiss(dead, ADA)).isTrue();
		assertThat(this.jobs.dismiss(dead, ADA)).isFalse();
		assertThat(this.jobs.dismissAll(ALL, ADA, true)).isOne();
		assertThat(this.jobs.dismissAll(ALL.ofType("other"), ADA, false)).isZero();
		assertThat(this.jobs.dismissAll(ALL, ADA, false)).isOne();
		assertThat(job(dead).isDismissed()).isTrue();
		assertThat(this.jobs.timeline(dead)).extracting(TimelineEntry::kind, TimelineEntry::by)
			.containsOnlyOnce(tuple("dismissed", "ada"));
		assertThat(this.jobs.deadLetters(ALL, null, 10).items()).isEmpty();
		assertThat(this.jobs.deadLetterGroups(ALL)).isEmpty();
		assertThat(this.jobs.statistics(Duration.ZERO).deadLetters()).isEmpty();
		assertThat(Recovery.RETRY.all(this.jobs) + Recovery.REDRIVE.all(this.jobs)).isZero();
		this.jobs.retry(dead, "ticket", ADA);
		advanceAndRun(Duration.ofMinutes(1));
		assertThat(job(dead).isDismissed()).isFalse();
		assertThat(this.jobs.statistics(Duration.ZERO).deadLetters())
			.containsExactly(new DeadLetterCount("default", "call", 1));
	}

}
