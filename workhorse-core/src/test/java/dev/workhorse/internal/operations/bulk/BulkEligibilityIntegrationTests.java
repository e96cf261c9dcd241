package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which jobs each kind of bulk action selects, and which it counts as applied.
 */
@Tag(Kind.EXHAUSTIVE)
class BulkEligibilityIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BulkEligibilityIntegrationTests() {
		super(database);
	}

	@AfterEach
	void restoreTheSlices() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
	}

	@Test
	void rescheduleLeavesAJobWhoseKeyHasPassedOn() {
		UUID old = invoke("work", InvokeOptions.dedupeKey("k").delay(HOUR));
		this.jobs.releaseKeyOf(old, ADA);
		UUID newer = invoke("work", InvokeOptions.dedupeKey("k").delay(HOUR));
		assertThat(apply(BulkAction.rescheduleTo(START.plus(DAY)), old, newer).total()).isOne();
		assertThat(List.of(old, newer)).extracting(database::runAt).containsExactly(START.plus(HOUR), START.plus(DAY));
	}

	@Test
	void rescheduleLeavesADebouncedJob() {
		UUID debounced = enqueue("work", EnqueueOptions.debounce(Debounce.reset("k", HOUR)));
		UUID slot = invoke("work", InvokeOptions.debounce(HOUR));
		assertThat(prepare(BulkAction.rescheduleTo(START.plus(DAY)), debounced, slot).total()).isZero();
	}

	@Test
	void rescheduleLeavesJobsThatSleepOrWouldBeDueAtTheirDeadline() {
		UUID sleeping = enqueueAndRun("nap");
		UUID urgent = enqueue("work", NOW.deadline(START.plus(DAY)));
		assertThat(prepare(BulkAction.rescheduleTo(START.plus(DAY)), sleeping, urgent).total()).isZero();
		assertThat(prepare(BulkAction.rescheduleTo(START.plus(DAY)), sleeping, urgent, enqueue("work", NOW)))
			.returns(1L, BulkProgress::total)
			.returns(2L, BulkProgress::ineligible);
	}

	@Test
	void blockedOccurrenceCannotBeRescheduledOrRunNow() {
		this.node.recurringJobs().put("report", "call", "report", Recurrence.every(HOUR));
		UUID first = runOccurrence("report");
		UUID second = runOccurrence("report");
		Recovery.RETRY.all(this.jobs);
		assertThat(List.of(state(first), state(second))).containsExactly(JobState.READY, JobState.WAITING);
		assertThat(prepare(BulkAction.rescheduleTo(START.plus(DAY)), first, second).total()).isZero();
		database.jdbc()
			.update("update workhorse.job_run set run_at = run_at + interval '1 day' where job_id = ?", second);
		assertThat(prepare(BulkAction.runNow(), first, second).total()).isZero();
	}

	@Test
	void runNowLeavesAJobBehindAStartedOne() {
		invoke("nap", InvokeOptions.latest("k"));
		runDue();
		UUID behind = invoke("nap", InvokeOptions.latest("k").delay(DAY));
		assertThat(prepare(BulkAction.runNow(), behind).total()).isZero();
	}

	@Test
	void runningJobIsCancelledButNotPurged() {
		handle("count", (text, job) -> effect(prepare(BulkAction.cancel(), job.jobId()).total() + " "
				+ prepare(BulkAction.purge(), job.jobId()).total()));
		enqueueAndRun("count");
		assertThat(this.effects).containsExactly("1 0");
	}

	@ParameterizedTest
	@MethodSource
	void recoveryLeavesDeadLettersThatAreDismissedOrRedriven(BulkAction action) {
		UUID open = enqueueAndRun("call");
		UUID dismissed = enqueueAndRun("call");
		UUID redriven = enqueueAndRun("call");
		this.jobs.dismiss(dismissed, ADA);
		Recovery.REDRIVE.one(this.jobs, redriven);
		assertThat(prepare(action, open, dismissed, redriven).total()).isOne();
	}

	static Stream<BulkAction> recoveryLeavesDeadLettersThatAreDismissedOrRedriven() {
		return Stream.of(BulkAction.retry(), BulkAction.redrive(), BulkAction.dismiss());
	}

	@Test
	void jobThatNoLongerQualifiesIsSkipped() {
		UUID job = enqueue("nap", LATER);
		UUID reschedule = prepare(BulkAction.rescheduleTo(START.plus(DAY)), job).id();
		UUID cancel = prepare(BulkAction.cancel(), job).id();
		advanceAndRun(HOUR);
		assertThat(this.jobs.completeBulk(reschedule, ADA).skipped()).isOne();
		advanceAndRun(HOUR);
		assertThat(this.jobs.completeBulk(cancel, ADA).skipped()).isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void removalCancelsAChildThatIsBornAfterTheCount(boolean purges) {
		UUID parent = this.node.queue().enqueue("parent", "unhandled");
		BulkProgress count = prepare((purges) ? BulkAction.purge() : BulkAction.cancel(), parent);
		runDue();
		UUID child = child(parent);
		assertThat(this.jobs.completeBulk(count.id(), ADA).applied()).isOne();
		runDue();
		assertThat(state(child)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void retryRevivesADependentThatIsBornAfterTheCount() {
		UUID letter = enqueueAndRun("call");
		BulkProgress count = prepare(BulkAction.retry(), letter);
		UUID dependent = run("work", NOW.after(letter));
		assertThat(state(dependent)).isEqualTo(JobState.FAILED);
		this.jobs.completeBulk(count.id(), ADA);
		assertThat(state(dependent)).isNotEqualTo(JobState.FAILED);
	}

	@Test
	void childThatWasCancelledWithItsParentCountsAsApplied() {
		BulkSlices.setJobsPerSlice(1);
		UUID parent = runParent("parent", "unhandled");
		assertThat(apply(BulkAction.cancel(), parent, child(parent)).applied()).isEqualTo(2);
	}

	@Test
	void childThatWasRetriedWithItsParentCountsAsApplied() {
		BulkSlices.setJobsPerSlice(1);
		UUID parent = runParent("parent", "call");
		assertThat(apply(BulkAction.retry(), parent, child(parent)).applied()).isEqualTo(2);
	}

	@Test
	void redriveSkipsAChildThatStartsOverWithItsParent() {
		UUID parent = runParent("parent", "call");
		assertThat(apply(BulkAction.redrive(), parent, child(parent)).skipped()).isOne();
		repairAndRun();
		assertThat(this.effects).containsExactly("call");
	}

	@Test
	void redriveOfAllSkipsTheRedriveOfSuchAChildToo() {
		Recovery.REDRIVE.one(this.jobs, child(runParent("parent", "call")));
		runDue();
		assertThat(Recovery.REDRIVE.all(this.jobs)).isOne();
	}

	@Test
	void redriveOfAllTakesAChildWhoseParentDoesNotMatch() {
		runParent("parent", "call");
		assertThat(this.jobs.redriveAll(ALL.ofType("call"), "ticket", ADA, false)).isOne();
	}

	@Test
	void filterSelectsDeadLettersByQueueTimeAndCause() {
		handle("wrap", (text, job) -> {
			throw new IllegalStateException(new ArithmeticException());
		});
		enqueueAndRun("call");
		database.clock().advance(HOUR);
		enqueueAndRun("wrap");
		assertThat(List.of(ALL.inQueue("other"), ALL.failedBetween(START, START.plus(HOUR)),
				ALL.failedBetween(START.plus(HOUR), START.plus(DAY)), ALL.withError("ArithmeticException")))
			.extracting((filter) -> this.jobs.dismissAll(filter, ADA, true))
			.containsExactly(0L, 1L, 1L, 1L);
	}

	@Test
	void dryRunCountsARelativeThatOnlyALinkOrAChildLeadsTo() {
		run("work", NOW.after(enqueue("call", NOW)));
		runParent("parent", "call");
		assertThat(this.jobs.retryAll(ALL.ofType("call"), "ticket", ADA, true)).isEqualTo(4);
		assertThat(this.jobs.retryAll(ALL.ofType("parent"), "ticket", ADA, true)).isEqualTo(2);
	}

}
