package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Bulk actions keep the positions of jobs, and start none that they will remove.
 */
@Tag(Kind.EXHAUSTIVE)
class BulkOrderIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BulkOrderIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void takeOneJobAtATime() {
		BulkSlices.setJobsPerSlice(1);
	}

	@AfterEach
	void restoreTheSlices() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
	}

	@Test
	void jobBehindAStartedOneIsCancelledBeforeIt() {
		invoke("nap", InvokeOptions.latest("k"));
		runDue();
		UUID behind = invoke("nap", InvokeOptions.latest("k"));
		proceedOnce(BulkAction.cancel());
		assertThat(state(behind)).isEqualTo(JobState.CANCELLED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void parentIsCancelledBeforeItsChildThatIsDueLater(boolean holdsKey) {
		handle("impatient", (text, job) -> {
			job.invokeChild("child", "work", text, ChildOptions.defaults().delay(DAY));
			return job.awaitChild("child", String.class, HOUR);
		});
		UUID parent = run("impatient", (holdsKey) ? NOW.concurrencyKey("ada") : NOW);
		proceedOnce(BulkAction.cancel());
		assertThat(state(parent)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void newestJobIsCancelledFirst() {
		enqueue("work", NOW);
		UUID newest = enqueue("work", NOW);
		proceedOnce(BulkAction.cancel());
		assertThat(state(newest)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void firstJobOfAKeyIsCancelledAfterAnOlderOneThatBlocksNobody() {
		UUID older = enqueue("work", NOW);
		enqueue("work", NOW.concurrencyKey("ada"));
		proceedOnce(BulkAction.cancel());
		assertThat(state(older)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void jobsThatWaitWithoutATimeoutOrAreDueLastAreCancelledToo() {
		UUID waiting = runParent("parent", "unhandled");
		UUID last = enqueue("work", NOW.runAt(Instant.parse("9999-12-31T23:59:59Z")));
		assertThat(apply(BulkAction.cancel(), waiting, last).applied()).isEqualTo(2);
	}

	@Test
	void rescheduleSpreadsOnlyJobsThatHaveAConcurrencyKey() {
		UUID first = enqueue("work", NOW);
		UUID second = enqueue("work", NOW);
		apply(BulkAction.rescheduleTo(START.plus(HOUR)), first, second);
		assertThat(List.of(first, second)).extracting(database::runAt).containsOnly(START.plus(HOUR));
	}

	@Test
	void rescheduleWhoseTimeHasPassedLeavesTheJobToThePromoter() {
		UUID job = enqueue("work", NOW.delay(DAY));
		UUID action = prepare(BulkAction.rescheduleTo(START.plusSeconds(1)), job).id();
		database.clock().advance(HOUR);
		this.jobs.completeBulk(action, ADA);
		assertThat(state(job)).isEqualTo(JobState.SCHEDULED);
		runDue();
		assertThat(state(job)).isEqualTo(JobState.SUCCEEDED);
	}

	@ParameterizedTest
	@CsvSource({ "new, PT24H", "failed, PT0S", "postponed, PT0S" })
	void retryRestoresTheRescheduledPositionOnlyIfTheJobHadNotBegun(String before, Duration position) {
		handle("post", (text, job) -> {
			if (text.equals("postponed") && job.postponements() == 0) {
				throw RetryLaterException.withoutAttempt("Busy", HOUR);
			}
			return call(text);
		});
		UUID job = this.node.queue().enqueue("post", before, TWICE.concurrencyKey("ada"));
		if (!before.equals("new")) {
			runDue();
		}
		apply(BulkAction.rescheduleTo(START.plus(DAY)), job);
		advanceAndRun(DAY);
		advanceAndRun(HOUR);
		Recovery.RETRY.one(this.jobs, job);
		assertThat(database.runAt(job)).isEqualTo(START.plus(position));
	}

	@Test
	void deadLetterIsRecoveredAfterAPrerequisiteThatItReachesThroughAnUnselectedOne() {
		UUID first = enqueue("call", LATER);
		UUID middle = enqueue("work", NOW.after(first));
		UUID last = enqueue("work", NOW.after(middle));
		advanceAndRun(HOUR);
		database.jdbc().update("update workhorse.job set due_at = due_at - interval '1 day' where id = ?", last);
		this.jobs.proceedBulk(prepare(BulkAction.redrive(), first, last).id(), ADA);
		assertThat(job(first).redrivenAs()).hasSize(1);
	}

	@Test
	void childlessJobThatBlocksOthersIsCancelledAfterTheFamiliesThatDo() {
		handle("holder", (text, job) -> {
			job.invokeChild("child", "unhandled", text);
			return job.awaitChild("child", String.class);
		});
		UUID childless = enqueue("unhandled", NOW.concurrencyKey("bob"));
		UUID child = child(run("holder", NOW.concurrencyKey("ada")));
		UUID action = this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all()).id();
		this.jobs.proceedBulk(action, ADA);
		this.jobs.proceedBulk(action, ADA);
		assertThat(List.of(state(child), state(childless))).containsExactly(JobState.CANCELLED, JobState.READY);
	}

	private void proceedOnce(BulkAction action) {
		assertThat(this.jobs.proceedBulk(this.jobs.prepareBulk(action, JobSearch.all()).id(), ADA).applied()).isOne();
	}

}
