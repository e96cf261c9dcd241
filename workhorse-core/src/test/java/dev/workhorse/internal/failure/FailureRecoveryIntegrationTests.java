package dev.workhorse.internal.failure;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A job never runs again concurrently with its failure handler, or with undone steps.
 */
@Tag(Kind.EXHAUSTIVE)
class FailureRecoveryIntegrationTests extends AbstractFailureTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	FailureRecoveryIntegrationTests() {
		super(database);
		handle("order", (payload, job) -> {
			job.invokeChild("ship", "call", "ship");
			return job.awaitChild("ship", String.class);
		});
	}

	@ParameterizedTest
	@EnumSource
	void waitsForALiveFailureJob(Recovery recovery) {
		onFailure("call", (failure) -> effect("told"));
		UUID letter = fail("call");
		assertRefused(recovery, letter, RecoveryObstacle.FAILURE_JOB_OPEN);
		assertThat(recovery.all(this.jobs)).isZero();
		runDue();
		assertThat(recovery.all(this.jobs)).isOne();
	}

	@Test
	void secondFinalFailureGetsASecondFailureJob() {
		onFailure("call", (failure) -> effect("told"));
		UUID letter = enqueueAndRun("call");
		UUID first = failureJob(letter);
		Recovery.RETRY.one(this.jobs, letter);
		assertThat(this.node.run(letter)).isPresent();
		assertThat(failureJob(letter)).isNotEqualTo(first);
		assertRefused(Recovery.RETRY, letter, RecoveryObstacle.FAILURE_JOB_OPEN);
		runDue();
		assertThat(this.effects).containsExactly("told", "told");
	}

	@Test
	void compensatedJobCanOnlyStartOver() {
		onFailure("call", JobFailure::compensated);
		UUID letter = enqueueAndRun("call");
		assertThat(job(letter).isCompensated()).isTrue();
		assertThat(this.jobs.timeline(letter)).extracting(TimelineEntry::kind).endsWith("failed", "compensated");
		database.clock().advance(Duration.ofDays(2));
		cleanUp();
		assertThat(job(letter).failureJob()).isNull();
		assertRefused(Recovery.RETRY, letter, RecoveryObstacle.COMPENSATED);
		assertThat(Recovery.RETRY.all(this.jobs)).isZero();
		assertThat(Recovery.REDRIVE.all(this.jobs)).isOne();
		repairAndRun();
		assertThat(this.effects).containsExactly("call");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void compensationJoinsTheTransactionOfTheHandler(boolean transactional) {
		HandlerDefinition handler = failureHandler("call", (failure) -> {
			failure.compensated();
			call("mail");
		});
		handle((transactional) ? handler.inTransaction() : handler);
		assertThat(job(enqueueAndRun("call")).isCompensated()).isEqualTo(!transactional);
	}

	@Test
	void attemptWithoutItsLeaseCannotCompensate() {
		onFailure("call", (failure) -> {
			database.jdbc().update("update workhorse.job_run set fence = fence + 1");
			failure.compensated();
		});
		assertThat(job(enqueueAndRun("call")).isCompensated()).isFalse();
	}

	@ParameterizedTest
	@EnumSource
	void bulkRecoveryTakesAFailedFailureJobInsteadOfItsDeadLetter(Recovery recovery) {
		onFailure("call", (failure) -> call("undo " + failure.attempts()));
		UUID letter = enqueueAndRun("call");
		assertRefused(recovery, letter, RecoveryObstacle.FAILURE_JOB_OPEN);
		assertThat(recovery.all(this.jobs)).isOne();
		assertThat(job(failureJob(letter)).state()).isEqualTo(JobState.READY);
		assertRefused(recovery, letter, RecoveryObstacle.FAILURE_JOB_OPEN);
		repairAndRun();
		assertThat(recovery.all(this.jobs)).isOne();
		runDue();
		assertThat(this.effects).containsExactly("undo 1", "call");
	}

	@ParameterizedTest
	@EnumSource
	void closedFailureJobNeverRunsAgain(Recovery recovery) {
		onFailure("call", (failure) -> call("undo"));
		UUID letter = enqueueAndRun("call");
		UUID redriven = failureJob(letter);
		UUID dismissed = Recovery.REDRIVE.one(this.jobs, redriven);
		runDue();
		this.jobs.dismiss(dismissed, ADA);
		recovery.one(this.jobs, letter);
		assertRefused(recovery, dismissed, RecoveryObstacle.FAILURE_JOB_CLOSED);
		assertRefused(Recovery.REDRIVE, redriven, RecoveryObstacle.FAILURE_JOB_CLOSED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cancellingOrPurgingTheFailureJobFreesItsDeadLetter(boolean purge) {
		onFailure("call", JobFailure::compensated);
		UUID letter = fail("call");
		if (purge) {
			this.jobs.purge("default", ADA);
		}
		else {
			this.jobs.cancel(failureJob(letter), ADA);
		}
		Recovery.RETRY.one(this.jobs, letter);
		this.jobs.purge("default", ADA);
		assertThat(database.count("job_failure")).isZero();
	}

	@Test
	void dismissedDeadLetterKeepsItsFailureJob() {
		onFailure("call", (failure) -> effect("told"));
		fail("call");
		assertThat(this.jobs.dismissAll(ALL, ADA, false)).isOne();
		runDue();
		assertThat(this.effects).containsExactly("told");
	}

	@Test
	void retentionKeepsADeadLetterWhileItsFailureJobIsOpen() {
		onFailure("call", (failure) -> call(failure.errorMessage()));
		UUID letter = fail("call");
		database.clock().advance(Duration.ofDays(15));
		cleanUp();
		runDue();
		cleanUp();
		Recovery.RETRY.one(this.jobs, failureJob(letter));
		repairAndRun();
		assertThat(this.effects).containsExactly("The provider is down");
		cleanUp();
		assertThat(this.jobs.find(letter)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void childOfACompensatedParentDoesNotRunAgain(Recovery recovery) {
		onFailure("order", JobFailure::compensated);
		UUID parent = fail("order");
		UUID child = this.jobs.steps(parent).get(0).jobId();
		assertThat(this.node.run(child)).isPresent();
		assertThat(this.node.run(parent)).isPresent();
		assertRefused(recovery, child, RecoveryObstacle.FAILURE_JOB_OPEN);
		runDue();
		assertRefused(recovery, child, RecoveryObstacle.COMPENSATED);
		assertThat(recovery.all(this.jobs)).isEqualTo((recovery == Recovery.REDRIVE) ? 1 : 0);
	}

	@Test
	void parentOfACompensatedChildCanOnlyStartOver() {
		onFailure("call", JobFailure::compensated);
		UUID parent = fail("order");
		assertThat(this.node.run(this.jobs.steps(parent).get(0).jobId())).isPresent();
		assertThat(this.node.run(parent)).isPresent();
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.FAILURE_JOB_OPEN);
		assertRefused(Recovery.REDRIVE, parent, RecoveryObstacle.FAILURE_JOB_OPEN);
		runDue();
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.COMPENSATED);
		assertThat(Recovery.RETRY.all(this.jobs)).isZero();
		assertThat(Recovery.REDRIVE.all(this.jobs)).isOne();
	}

	@Test
	void retryOfAChildLeavesAParentThatNeedsACompensatedSibling() {
		handle("charge", (payload, job) -> call(payload));
		handle("both", (payload, job) -> {
			job.invokeChild("charge", "charge", "charge");
			job.invokeChild("ship", "call", "ship");
			return job.awaitAll(List.of("charge", "ship"), String.class);
		});
		onFailure("charge", JobFailure::compensated);
		UUID ship = this.jobs.steps(enqueueAndRun("both"))
			.stream()
			.filter((step) -> step.name().equals("ship"))
			.findFirst()
			.orElseThrow()
			.jobId();
		assertThat(this.jobs.retry(ship, "ticket", ADA).jobIds()).containsExactly(ship);
	}

	@ParameterizedTest
	@ValueSource(strings = { "live", "compensated", "told" })
	void dependentReturnsWithItsPrerequisiteUnlessItsFailureHandlerIsInTheWay(String failureJob) {
		onFailure("work", (failure) -> {
			if (failureJob.equals("compensated")) {
				failure.compensated();
			}
		});
		UUID first = fail("call");
		UUID dependent = this.node.queue().enqueue("work", "b", EnqueueOptions.defaults().after(first));
		assertThat(this.node.run(dependent)).isEmpty();
		if (!failureJob.equals("live")) {
			runDue();
		}
		assertThat(job(dependent).state()).isEqualTo(JobState.FAILED);
		assertThat(this.jobs.retry(first, "ticket", ADA).jobIds()).hasSize((failureJob.equals("told")) ? 2 : 1);
	}

	private void assertRefused(Recovery recovery, UUID job, RecoveryObstacle obstacle) {
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recovery.one(this.jobs, job))
			.satisfies((ex) -> assertThat(ex.obstacle()).isEqualTo(obstacle));
	}

	private static void cleanUp() {
		new Maintenance(database.dataSource(), "workhorse",
				new RetentionSettings(null, Duration.ofDays(14), null, null, Duration.ofMinutes(1)))
			.run();
	}

}
