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

	private final int bytes = this.budget.bytes();

	@Test
	void nextBatchHasAsManyJobsAsFittedButAtLeastOne() {
		this.budget.used(10, 2L * this.bytes);
		assertThat(this.budget.jobs()).isEqualTo(5);
		this.budget.used(1, 2L * this.bytes);
		assertThat(this.budget.jobs()).isOne();
		this.budget.used(1, 0);
		assertThat(this.budget.jobs()).isEqualTo(this.bytes);
	}

	@Test
	void payloadsMustAlsoFitIntoOneStatement() {
		assertThat(new BatchBudget(1).bytes()).isEqualTo(HeapShare.MAX_STATEMENT_BYTES);
	}

	@Test
	void batchesShrinkWithAnOverflowAndGrowWithSmallerResults() {
		this.budget.resultsOverflowed(4);
		this.budget.resultsOverflowed(9);
		this.budget.resultsFitted(2, this.bytes);
		assertThat(this.budget.jobs()).isEqualTo(4);
		BatchResults results = new BatchResults(this.budget, null);
		results.keep("1");
		results.end();
		assertThat(this.budget.jobs()).isEqualTo(this.bytes);
	}

	@Test
	void firstResultAlwaysFitsAndARefusalKeepsLaterBatchesSmall() {
		BatchResults results = new BatchResults(this.budget, null);
		assertThat(results.keep("1".repeat(this.bytes + 1))).isTrue();
		assertThat(results.keep("1")).isFalse();
		assertThat(results.refuse("1")).hasMessageContaining("lower 'batch'");
		assertThat(this.budget.jobs()).isOne();
	}

}
