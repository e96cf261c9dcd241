package dev.workhorse.internal.worker.call;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobItem;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.json.ReadBack.Form;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests what becomes of the jobs and results that exceed the budget of a batch.
 */
class BatchOverflowIntegrationTests extends AbstractPartsTests {

	/** A budget for one byte of payloads and one of results. */
	private static final int SLOTS = HeapShare.MAX_API_CALL_BYTES;

	@Test
	void jobsBeyondTheBudgetAreReleasedUncounted() {
		handle(batchOf(5, (items) -> {
		}));
		List<Attempt> batch = List.of(attempt(), attempt());
		BatchBudget budget = new BatchBudget(SLOTS);
		this.runner.batches().run(batch, budget);
		this.recorder.runOnce();
		assertThat(outcome(batch.get(0).jobId(), "state")).containsExactly("succeeded");
		assertThat(run(batch.get(1).jobId(), "state, attempt")).containsExactly("ready", 0);
		assertThat(budget.maxJobsPerBatch()).isOne();
	}

	@Test
	void resultThatDoesNotFitIsRecordedBeforeTheCallEnds() {
		List<Object> early = new ArrayList<>();
		handle(batchOf(5, (items) -> {
			items.forEach((item) -> item.succeed("long"));
			this.recorder.runOnce();
			early.addAll(select("select job_id from workhorse.job_outcome").column());
		}));

		List<Attempt> batch = runTwo();
		assertThat(early).containsExactly(batch.get(1).jobId());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void resultThatDoesNotFitIsRefusedWithinATransaction(boolean ownTransaction) {
		HandlerDefinition handler = batchOf(5, (items) -> inTransaction(() -> {
			items.forEach((item) -> item.succeed("long"));
			return null;
		}));
		handle((ownTransaction) ? handler : handler.inTransaction());
		assertThat(runTwo().get(1).error()).isInstanceOf(InvalidRequestException.class);
	}

	@Test
	void itemTakesOneResultAndNoneAfterTheCall() {
		List<JobItem<Integer>> kept = new ArrayList<>();
		handle(batchOf(5, (items) -> {
			kept.addAll(items);
			items.get(0).succeed(null);
			items.get(0).fail(new IOException());
		}));
		List<Attempt> batch = runTwo();
		assertThat(batch.get(0).error()).isNull();
		assertThat(batch.get(1).error()).isInstanceOf(IllegalStateException.class);
		assertThatIllegalStateException().isThrownBy(() -> kept.get(1).succeed(null));
	}

	@Test
	void progressOfAnItemSharesTheMemoryOfItsCall() {
		Attempt attempt = attempt();
		attempt.enterThread(Collections.nCopies(HeapShare.MAX_API_CALL_BYTES / 100, attempt));
		attempt.context().progress("1".repeat(90));
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> attempt.context().progress("1".repeat(200)));
	}

	@Test
	void handlerWaitsForTheDatabaseWhileResultsFillTheMemory() {
		AttemptResult large = AttemptResult.succeeded(attempt(),
				"1".repeat(HeapShare.MAX_UNRECORDED_RESULT_BYTES / 200 + 1), Duration.ZERO);
		Collections.nCopies(100, large).forEach(this.recorder::record);
		Attempt attempt = attempt();
		attempt.stage().begin();
		Thread handler = new Thread(
				() -> new BatchResults(new BatchBudget(1), this.recorder).recordNow(attempt, new Form("1", null)));
		handler.setDaemon(true);
		handler.start();
		Polling.await("the handler waits").until(() -> handler.getState() == Thread.State.TIMED_WAITING);
		handler.interrupt();
		Polling.await("the handler goes on").until(() -> !handler.isAlive());
		assertThat(attempt.stage().hasEnded()).isTrue();
	}

	@Test
	void smallerResultsLetBatchesGrowAgain() {
		handle(batchOf(5, (items) -> items.get(0).succeed(1)));
		BatchBudget budget = new BatchBudget(1);
		budget.resultsOverflowed(1);
		this.runner.batches().run(List.of(attempt()), budget);
		assertThat(budget.maxJobsPerBatch()).isGreaterThan(1);
	}

	private List<Attempt> runTwo() {
		List<Attempt> batch = List.of(attempt(), attempt());
		this.runner.batches().run(batch, new BatchBudget(SLOTS / 3));
		return batch;
	}

}
