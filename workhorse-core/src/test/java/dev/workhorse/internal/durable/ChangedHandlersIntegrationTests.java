package dev.workhorse.internal.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.durable.SteppedJob.Code;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A job that wakes from a wait takes no new step before it has reached that wait again.
 */
class ChangedHandlersIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	private static final Duration DAY = SteppedJob.DAY;

	@AutoClose
	private final SteppedJob job = new SteppedJob(database);

	@ParameterizedTest
	@ValueSource(strings = { "sleep", "signal", "event", "question" })
	void renamedStepBeforeTheWaitHoldsTheJobUntilItsCodeIsBack(String wait) {
		this.job.define((handler) -> handler.maxAttempts(1).noRetryFor(RuntimeException.class));
		this.job.deploy(version("propose", wait));
		this.job.run();
		this.job.deploy(version("suggest", wait));
		// This is longer than any other job may be postponed.
		for (int day = 1; day <= 9; day++) {
			assertHeld(this.job.run(), "suggest");
		}
		this.job.deploy(version("propose", wait));
		assertThat(this.job.run()).isNull();
		assertThat(this.job.details()).returns(JobState.SUCCEEDED, JobDetails::state).returns(1, JobDetails::attempt);
		assertThat(this.job.calls).containsExactly("propose", "pay");
	}

	private Code version(String step, String wait) {
		return (context) -> {
			SteppedJob.tolerate(() -> this.job.effect(context, step));
			SteppedJob.tolerate(() -> {
				switch (wait) {
					case "sleep" -> context.sleep("wait", DAY);
					case "signal" -> context.awaitSignal("wait", String.class, DAY);
					case "event" -> context.awaitEvent("wait", EventMatch.of("approved"), String.class, DAY);
					default -> context.ask("wait", "Pay?", Boolean.class, DAY);
				}
			});
			this.job.effect(context, "pay");
		};
	}

	private void assertHeld(Throwable error, String step) {
		assertThat(error).hasMessageContainingAll("is held", "new step '" + step + "'", "wait 'wait'", "job.changed",
				"job.stepsInAnyOrder()");
		assertThat(this.job.state()).isEqualTo(JobState.SCHEDULED);
	}

	@Test
	void failureBeforeTheWaitDoesNotEndTheHold() {
		waitInFirstVersion();
		this.job.deploy((context) -> {
			throw new IllegalStateException("not yet");
		});
		this.job.run();
		this.job.deploy(version("suggest", "sleep"));
		assertHeld(this.job.run(), "suggest");
	}

	private void waitInFirstVersion() {
		this.job.deploy(version("propose", "sleep"));
		this.job.run();
	}

	@Test
	void heldHandlerThatCatchesEverythingCommitsNothing() {
		waitInFirstVersion();
		this.job.deploy(
				(context) -> SteppedJob.catchEverything(() -> database.transaction().executeWithoutResult((status) -> {
					database.queue().enqueue(this.job.type + ".mail", "x");
					SteppedJob.catchEverything(() -> this.job.effect(context, "suggest"));
				})));
		assertHeld(this.job.run(), "suggest");
		assertThat(database.count("job where type = '" + this.job.type + ".mail'")).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "failure", "postponement", "later step" })
	void jobThatHasGotPastItsWaitIsNotHeld(String evidence) {
		waitInFirstVersion();
		this.job.deploy((context) -> {
			context.sleep("wait", DAY);
			if (evidence.equals("later step")) {
				this.job.effect(context, "pay");
			}
			throw evidence.equals("postponement") ? RetryLaterException.withoutAttempt("busy", DAY)
					: new IllegalStateException("again");
		});
		this.job.run();
		if (evidence.equals("later step")) {
			// A node that dies stores no error.
			database.jdbc().update("delete from workhorse.job_event where job_id = ?", this.job.id());
		}
		assertGoesOnWithRenamedStep();
	}

	private void assertGoesOnWithRenamedStep() {
		this.job.deploy(version("suggest", "sleep"));
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).contains("suggest", "pay");
	}

	@Test
	void operatorsRetryHoldsNothing() {
		waitInFirstVersion();
		this.job.deploy((context) -> {
			throw new PermanentFailureException("broken");
		});
		this.job.run();
		this.job.retry();
		assertGoesOnWithRenamedStep();
	}

	@Test
	void replacedPayloadHoldsNothingUnlessItCameBeforeTheJobBegan() {
		InvokeOptions key = InvokeOptions.dedupeKey("product");
		this.job.use(database.conductor().invoke(this.job.type, "first", key));
		database.conductor().invoke(this.job.type, "second", key);
		this.job.deploy(version("propose", "sleep"));
		this.job.runNow();
		this.job.deploy(version("suggest", "sleep"));
		assertHeld(this.job.run(), "suggest");
		assertThat(database.conductor().invoke(this.job.type, "third", key)).isEqualTo(this.job.id());
		assertGoesOnWithRenamedStep();
	}

	@Test
	void payloadThatIsReplacedWhileTheClockStandsStillHoldsNothing() {
		InvokeOptions key = InvokeOptions.dedupeKey("product");
		this.job.use(database.conductor().invoke(this.job.type, "first", key));
		waitInFirstVersion();
		database.conductor().invoke(this.job.type, "second", key);
		assertGoesOnWithRenamedStep();
	}

	@Test
	void waitForAChildHoldsNothing() {
		List<String> rows = new ArrayList<>(List.of("row 1"));
		this.job.deploy((context) -> {
			rows.forEach((row) -> this.job.effect(context, row));
			context.sleep("wait", DAY);
			context.invokeChild("child", this.job.type, "x");
			context.awaitChild("child", String.class);
		});
		this.job.run();
		this.job.run();
		runChild();
		rows.set(0, "row 2");
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).containsExactly("row 1", "row 2");
	}

	private void runChild() {
		database.jobs()
			.steps(this.job.id())
			.stream()
			.filter((step) -> step.jobId() != null)
			.forEach((step) -> assertThat(this.job.node().run(step.jobId())).isPresent());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void stepThatWasRolledBackHoldsNothingUnlessItWasTakenAgain(boolean takenAgain) {
		this.job.deploy((context) -> {
			database.transaction().executeWithoutResult((status) -> {
				context.checkpoint("book", Boolean.class, () -> true);
				status.setRollbackOnly();
			});
			if (takenAgain) {
				context.checkpoint("book", Boolean.class, () -> true);
			}
			context.sleep("wait", DAY);
		});
		this.job.run();
		if (takenAgain) {
			this.job.deploy(version("suggest", "sleep"));
			assertHeld(this.job.run(), "suggest");
		}
		else {
			assertThat(this.job.run()).isNull();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "sleep", "started child", "awaited child" })
	void changeIsSkippedByAJobThatHadPassedItsPlace(String later) {
		this.job.deploy(guarded(later, false));
		this.job.run();
		runChild();
		this.job.deploy(guarded(later, true));
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).containsExactly("propose");
	}

	private Code guarded(String later, boolean newVersion) {
		return (context) -> {
			this.job.effect(context, "propose");
			if (later.equals("awaited child")) {
				context.invokeChild("child", this.job.type, "x");
			}
			if (newVersion && context.changed("check")) {
				this.job.effect(context, "check fraud");
			}
			if (later.equals("started child")) {
				context.invokeChild("child", this.job.type, "x");
			}
			if (later.equals("sleep")) {
				context.sleep("wait", DAY);
			}
			else {
				context.awaitChild("child", String.class);
			}
		};
	}

	@ParameterizedTest
	@ValueSource(strings = { "sleep", "started child", "awaited child" })
	void changeAppliesToANewJobInEveryRun(String later) {
		this.job.deploy(guarded(later, true));
		this.job.run();
		runChild();
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).containsExactly("propose", "check fraud");
	}

	@Test
	void changeInALoopAppliesFromTheRoundThatAJobHasReached() {
		for (boolean newVersion : List.of(false, false, true, true)) {
			this.job.deploy((context) -> {
				for (int round = 1; round <= 3; round++) {
					boolean changed = newVersion && context.changed("v2 " + round);
					this.job.effect(context, (changed ? "new " : "old ") + round);
					context.sleep("wait " + round, DAY);
				}
			});
			assertThat(this.job.run()).isNull();
		}
		assertThat(this.job.calls).containsExactly("old 1", "old 2", "new 3");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void changeGivesAJobOneAnswerAndMayShareItsNameWithAStep(boolean oldJob) {
		for (int run = 1; run <= 3; run++) {
			boolean newVersion = run > 1 || !oldJob;
			this.job.deploy((context) -> {
				for (int round = 1; round <= 2; round++) {
					if (newVersion && context.changed("check 1")) {
						this.job.effect(context, "check " + round);
					}
					context.sleep("wait " + round, DAY);
				}
			});
			assertThat(this.job.run()).isNull();
		}
		assertThat(this.job.calls).isEqualTo(oldJob ? List.of() : List.of("check 1", "check 2"));
	}

	@Test
	void jobOfAnEarlierReleaseIsToldOfItsCaughtFailure() {
		waitInFirstVersion();
		database.jdbc().update("update workhorse.job_wait set after_rollback = null where job_id = ?", this.job.id());
		this.job.deploy(version("card", "sleep"));
		assertThat(this.job.run()).hasMessageContaining("Finish jobs that have caught a failure");
		assertThat(database.jobs().holds(List.of(this.job.id())).toString()).contains("new-step-after-upgrade");
	}

	@Test
	void answeredQuestionStaysIfItsChangeIsGuarded() {
		for (boolean newVersion : List.of(false, true)) {
			this.job.deploy((context) -> {
				int amount = (newVersion && context.changed("higher refund")) ? 900 : 5;
				if (context.ask("refund", new Refund("o-1", amount), Boolean.class, DAY.multipliedBy(9))) {
					this.job.effect(context, "pay " + amount);
				}
			});
			assertThat(this.job.run()).isNull();
			Workflows workflows = this.job.node().workflows();
			workflows.question(this.job.id())
				.ifPresent((question) -> workflows.answer(question.id(), true, SteppedJob.AUDIT));
		}
		assertThat(this.job.calls).containsExactly("pay 5");
	}

	@Test
	void otherQuestionHoldsTheJobUntilItIsAskedAnew() {
		this.job.deploy((context) -> context.ask("refund", new Refund("o-1", 5), Boolean.class, DAY.multipliedBy(9)));
		this.job.run();
		Workflows workflows = this.job.node().workflows();
		workflows.answer(workflows.question(this.job.id()).orElseThrow().id(), true, SteppedJob.AUDIT);
		this.job.deploy((context) -> context.ask("refund", new Refund("o-1", 900), Boolean.class, DAY));
		assertThat(this.job.run()).hasMessageContainingAll("is held", "'refund'", "another name");
		this.job.deploy((context) -> {
			context.stepsInAnyOrder();
			context.ask("refund 2", new Refund("o-1", 900), Boolean.class, DAY);
		});
		assertThat(this.job.run()).isNull();
		assertThat(workflows.question(this.job.id()).orElseThrow().name()).isEqualTo("refund 2");
	}

	@Test
	void questionWithANewEmptyMemberIsTheSame() {
		this.job.deploy((context) -> context.ask("refund", new Refund("o-1", 5), Boolean.class, DAY));
		this.job.run();
		this.job.deploy((context) -> context.ask("refund", new NotedRefund("o-1", 5, null), Boolean.class, DAY));
		assertThat(this.job.run()).isInstanceOf(WaitTimeoutException.class);
	}

	@Test
	void questionThatIsTooLargeIsRefusedAndNotStored() {
		this.job.deploy((context) -> context.ask("refund", "x".repeat(70_000), Boolean.class, DAY));
		assertThat(this.job.run()).isInstanceOf(InvalidRequestException.class)
			.hasMessageContainingAll("question", "65,536");
		assertThat(database.jobs().steps(this.job.id())).isEmpty();
	}

	record Refund(String order, int amount) {
	}

	record NotedRefund(String order, int amount, String note) {
	}

}
