package dev.workhorse.internal.worker.call;

import dev.workhorse.internal.json.HeapShare;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BatchBudget} and {@link BatchResults}.
 */
class BatchBudgetTests {

	/** A budget for at least 100 bytes. */
	private final BatchBudget budget = new BatchBudget(HeapShare.MAX_API_CALL_BYTES / 100);

	private final int bytes = this.budget.maxPayloadBytes();

	@Test
	void nextBatchHasAsManyJobsAsFittedButAtLeastOne() {
		this.budget.adaptToPayloadSize(10, 2L * this.bytes);
		assertThat(this.budget.maxJobsPerBatch()).isEqualTo(5);
		this.budget.adaptToPayloadSize(1, 2L * this.bytes);
		assertThat(this.budget.maxJobsPerBatch()).isOne();
		this.budget.adaptToPayloadSize(1, 0);
		assertThat(this.budget.maxJobsPerBatch()).isEqualTo(this.bytes);
	}

	@Test
	void payloadsMustAlsoFitIntoOneStatement() {
		assertThat(new BatchBudget(1).maxPayloadBytes()).isEqualTo(HeapShare.MAX_STATEMENT_BYTES);
	}

	@Test
	void batchesShrinkWithAnOverflowAndGrowWithSmallerResults() {
		this.budget.resultsOverflowed(4);
		this.budget.resultsOverflowed(9);
		this.budget.adaptToResultSize(2, this.bytes);
		assertThat(this.budget.maxJobsPerBatch()).isEqualTo(4);
		BatchResults results = new BatchResults(this.budget, null);
		results.tryReserveMemory("1");
		results.reportSizesToBudget();
		assertThat(this.budget.maxJobsPerBatch()).isEqualTo(this.bytes);
	}

	@Test
	void firstResultAlwaysFitsAndARefusalKeepsLaterBatchesSmall() {
		BatchResults results = new BatchResults(this.budget, null);
		assertThat(results.tryReserveMemory("1".repeat(this.bytes + 1))).isTrue();
		assertThat(results.tryReserveMemory("1")).isFalse();
		assertThat(results.resultTooLargeError("1")).hasMessageContaining("lower 'batch'");
		assertThat(this.budget.maxJobsPerBatch()).isOne();
	}

}
