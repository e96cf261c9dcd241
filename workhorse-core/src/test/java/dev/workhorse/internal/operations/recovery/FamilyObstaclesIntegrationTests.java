package dev.workhorse.internal.operations.recovery;

import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.LinkedJob;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Whether the ancestors of a dead letter, or what has become of its children, prevent its
 * recovery.
 */
@Tag(Kind.EXHAUSTIVE)
class FamilyObstaclesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	FamilyObstaclesIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@EnumSource
	void childOfAParentThatWasAskedToStopIsRefused(Recovery recovery) {
		handle("stubborn", (type, job) -> {
			UUID child = startChild(job, type);
			runOnly(child);
			database.jobs().cancel(job.jobId(), ADA);
			assertRefused(recovery, child, RecoveryObstacle.PARENT_CANCELLED);
			return effect("refused");
		});
		runParent("stubborn", "call");
		assertThat(this.effects).containsExactly("refused");
	}

	@ParameterizedTest
	@EnumSource
	void cancellationDoesNotReachThroughAParentThatHadSucceeded(Recovery recovery) {
		handle("root", (type, job) -> {
			job.invokeChild("child", "starter", type, ChildOptions.defaults().cancelWithParent());
			job.sleep("pause", HOUR);
			return null;
		});
		UUID root = runParent("root", "call");
		this.jobs.cancel(root, ADA);
		assertThat(state(recovery.one(this.jobs, child(child(root))))).isEqualTo(JobState.READY);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void parentWhoseChildWasCancelledOrErasedCanOnlyStartOver(boolean erased) {
		UUID parent = runParent("parent", (erased) ? "call" : "unhandled");
		apply((erased) ? BulkAction.erase() : BulkAction.cancel(), child(parent));
		runDue();
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.CHILD_LOST);
	}

	@Test
	void parentThatFailedAtAnErasedResultCanOnlyStartOver() {
		UUID parent = this.node.queue().enqueue("parent", "work");
		runOnly(parent);
		runOnly(child(parent));
		apply(BulkAction.erase(), child(parent));
		runDue();
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.CHILD_LOST);
	}

	@Test
	void parentThatNeedsAnErasedChildWhichItDidNotFailAtCanOnlyStartOver() {
		handle("family", (type, job) -> {
			job.invokeChild("first", type, type);
			job.invokeChild("second", type, type);
			return job.awaitChild("first", String.class) + job.awaitChild("second", String.class);
		});
		UUID parent = runParent("family", "call");
		apply(BulkAction.erase(), child(parent, "second"));
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.CHILD_LOST);
	}

	@Test
	void lossOfAGrandchildPreventsTheRetryOfTheRoot() {
		handle("root", (type, job) -> {
			job.invokeChild("child", "parent", type);
			return job.awaitChild("child", String.class);
		});
		UUID root = runParent("root", "call");
		Recovery.REDRIVE.one(this.jobs, child(child(root)));
		assertRefused(Recovery.RETRY, root, RecoveryObstacle.CHILD_LOST);
	}

	@Test
	void dismissedChildThatNobodyAwaitedIsNoObstacle() {
		handle("careless", (type, job) -> {
			startChild(job, type);
			return call(type);
		});
		UUID parent = runParent("careless", "call");
		this.jobs.dismiss(child(parent), ADA);
		assertThat(this.jobs.retry(parent, "ticket", ADA).jobIds()).containsExactly(parent);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void childOfAnOccurrenceIsRefusedOnlyIfThatFailedAndItsScheduleHasChanged(boolean parentFailed) {
		this.node.recurringJobs().put("report", (parentFailed) ? "parent" : "starter", "call", Recurrence.every(HOUR));
		UUID child = child(runOccurrence("report"));
		this.node.recurringJobs().put("report", "work", "call", Recurrence.every(HOUR));
		if (parentFailed) {
			assertRefused(Recovery.RETRY, child, RecoveryObstacle.SCHEDULE_CHANGED);
		}
		else {
			assertThat(this.jobs.retry(child, "ticket", ADA).jobIds()).containsExactly(child);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void bulkRecoveryLeavesAJobWithoutItsKeyOnlyIfThatWasReleased(boolean released) {
		UUID letter = run("call", EnqueueOptions.idempotencyKey("k"));
		if (released) {
			this.jobs.releaseKeyOf(letter, ADA);
		}
		// An earlier release deletes a released key, and each release deletes an expired
		// one.
		database.jdbc().update("update workhorse.job set key_hash = null, key_mode = 'idempotency'");
		assertThat(Recovery.RETRY.all(this.jobs)).isEqualTo((released) ? 0 : 1);
	}

	@ParameterizedTest
	@EnumSource
	void redrivenChildOfACompensatedParentDoesNotRunAgain(Recovery recovery) {
		handle(HandlerDefinition.of("parent", String.class, (text, job) -> {
			Objects.requireNonNull(job.failure()).compensated();
			return null;
		}).asFailureHandler());
		UUID parent = this.node.queue().enqueue("parent", "call", TWICE);
		runDue();
		UUID redrive = Recovery.REDRIVE.one(this.jobs, child(parent));
		advanceAndRun(HOUR);
		assertRefused(recovery, redrive, RecoveryObstacle.COMPENSATED);
	}

	@Test
	void successorOfARemovedParentDoesNotStandForItsChild() {
		UUID old = Objects
			.requireNonNull(this.node.conductor().invoke("parent", "call", InvokeOptions.latest("k").maxAttempts(2)));
		runDue();
		UUID child = child(old);
		UUID newer = this.node.conductor().invoke("parent", "unhandled", InvokeOptions.latest("k"));
		cleanUpAfter(DAY.multipliedBy(2));
		assertThat(job(child).newerJob()).isEqualTo(newer);
		UUID dependent = run("work", NOW.after(child));
		assertThat(state(dependent)).isEqualTo(JobState.FAILED);
		assertThat(this.workflows.dependents(newer)).isEmpty();
	}

	@Test
	void jobThatSucceededIsNotReplacedByTheNextRequestOfItsKey() {
		UUID done = invoke("work", InvokeOptions.latest("k"));
		UUID dependent = run("work", LATER.after(done));
		UUID newer = invoke("work", InvokeOptions.latest("k"));
		assertThat(this.workflows.dependents(newer)).isEmpty();
		assertThat(this.workflows.dependents(done)).extracting(LinkedJob::jobId).containsExactly(dependent);
	}

	@Test
	void linkDoesNotFollowTheNextRequestAfterASuccessorThatSucceeded() {
		UUID letter = invoke("call", InvokeOptions.latest("k"));
		runDue();
		UUID done = invoke("call", InvokeOptions.latest("k"));
		repairAndRun();
		invoke("call", InvokeOptions.latest("k").delay(HOUR));
		assertThat(this.workflows.prerequisites(enqueue("work", NOW.after(letter)))).extracting(LinkedJob::jobId)
			.containsExactly(done);
	}

	@ParameterizedTest
	@EnumSource
	void childOfASucceededParentIsRecoveredAlthoughTheKeyHasPassedOn(Recovery recovery) {
		UUID parent = Objects
			.requireNonNull(this.node.conductor().invoke("starter", "call", InvokeOptions.latest("k")));
		runDue();
		this.node.conductor().invoke("starter", "work", InvokeOptions.latest("k"));
		assertThat(state(recovery.one(this.jobs, child(parent)))).isEqualTo(JobState.READY);
	}

	@Test
	void linkFollowsTheLastOfRedrivesThatAllFailed() {
		UUID letter = enqueueAndRun("call");
		Recovery.REDRIVE.one(this.jobs, letter);
		UUID last = Recovery.REDRIVE.one(this.jobs, letter);
		runDue();
		assertThat(this.workflows.prerequisites(enqueue("work", NOW.after(letter)))).extracting(LinkedJob::jobId)
			.containsExactly(last);
	}

	@Test
	void deadLetterThatWasRedrivenIsNotRedrivenAgainOnceItsKeyHasPassedOn() {
		UUID letter = invoke("call", InvokeOptions.dedupeKey("k"));
		runDue();
		UUID redrive = Recovery.REDRIVE.one(this.jobs, letter);
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> Recovery.REDRIVE.one(this.jobs, letter))
			.returns(redrive, NotADeadLetterException::newerJob);
	}

	@Test
	void childThatWasRedrivenIsNotRedrivenAgainOnceItsParentHasStartedOver() {
		UUID parent = runParent("parent", "call");
		UUID child = child(parent);
		Recovery.REDRIVE.one(this.jobs, child);
		UUID newer = Recovery.REDRIVE.one(this.jobs, parent);
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> Recovery.REDRIVE.one(this.jobs, child))
			.returns(newer, NotADeadLetterException::newerJob);
	}

	@Test
	void redriveIsNotSupersededByALaterRedriveOfItsDeadLetter() {
		UUID letter = enqueueAndRun("call");
		UUID earlier = Recovery.REDRIVE.one(this.jobs, letter);
		Recovery.REDRIVE.one(this.jobs, letter);
		runDue();
		assertThat(this.jobs.retry(earlier, "ticket", ADA).jobIds()).containsExactly(earlier);
	}

}
