package dev.workhorse.growth;

import java.util.Collections;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueRequest;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fills the tables after a session without the worker's planner settings has planned for
 * a nearly empty queue. Until the next analyze, a call may read a table a few times, but
 * not once for each row.
 */
@Tag(Kind.COST)
class StalePlanGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int JOBS = 3_000;

	private long tableBlocks;

	@BeforeEach
	void planForOneJobThenFill() {
		sql("reset enable_seqscan; reset enable_bitmapscan");
		start((payload, job) -> null);
		replace();
		sql("vacuum analyze workhorse.job, workhorse.job_run, workhorse.job_outcome");
		for (int use = 0; use < 6; use++) {
			replace();
			runOneJob();
			replaceAll(1);
		}
		for (int stored = 0; stored < JOBS; stored += 1_000) {
			this.node.queue().enqueueAll(Collections.nCopies(1_000, new EnqueueRequest("other", "")));
		}
		this.tableBlocks = blocks(() -> count("job where priority = 0"))
				+ blocks(() -> count("job_run where attempt = 0"));
	}

	@Test
	void replacementReadsEachTableAFewTimesAtMost() {
		assertThat(blocks(this::replace)).isBetween(1L, 5 * this.tableBlocks);
	}

	@Test
	void claimAndResultReadEachTableAFewTimesAtMost() {
		assertThat(blocks(this::runOneJob)).isBetween(1L, 10 * this.tableBlocks);
	}

	@Test
	void largeBatchIsPlannedForTheTablesAsTheyAre() {
		replaceAll(100);
		assertThat(blocks(() -> replaceAll(100))).isBetween(100L, 100 * 40L);
	}

	private void replace() {
		this.node.conductor().invoke("work", "", InvokeOptions.dedupeKey("single"));
	}

	private void runOneJob() {
		assertThat(this.node.run(this.node.queue().enqueue("work", ""))).isPresent();
	}

	private void replaceAll(int keys) {
		this.node.conductor()
			.invokeAll(IntStream.range(0, keys)
				.mapToObj((key) -> new InvokeRequest("work", "", InvokeOptions.dedupeKey("key-" + key)))
				.toList());
	}

}
