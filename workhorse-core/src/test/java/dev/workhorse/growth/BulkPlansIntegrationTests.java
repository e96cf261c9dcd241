package dev.workhorse.growth;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.operations.bulk.BulkSlices;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the plans that a session with PostgreSQL's default settings keeps for bulk
 * actions. They are made for nearly empty tables, and no analyze replaces them.
 */
@Tag(Kind.COST)
class BulkPlansIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "test");

	/** The driver prepares a statement at its fifth use. */
	private static final int WARM_UP_ROUNDS = 5;

	private static final List<String> KEPT = List.of("search/scan-jobs", "operations/bulk/select-bulk-jobs",
			"operations/bulk/order-by-links", "operations/bulk/find-consequences", "operations/bulk/count-erased-work",
			"operations/bulk/count-erased-relatives", "operations/bulk/list-erased-keys",
			"operations/recovery/retry-jobs", "operations/recovery/redrive-jobs", "recurring/hold-occurrences");

	@AfterEach
	void restoreTheSlices() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
	}

	@Test
	void plansAreKeptAndCostTheSameForEachJobAtTenTimesTheSize() {
		sql("reset enable_seqscan; reset enable_bitmapscan; reset plan_cache_mode");
		BulkSlices.setJobsPerSlice(10);
		start((payload, job) -> {
			throw new IllegalStateException("down");
		});
		blocksPerJob(2);
		sql("vacuum analyze");
		for (int round = 0; round < WARM_UP_ROUNDS; round++) {
			blocksPerJob(2);
		}
		int size = TestSize.of(20, 200);
		List<Long> small = blocksPerJob(size);
		List<Long> large = blocksPerJob(10 * size);
		assertThat(large).zipSatisfy(small, (many, few) -> assertThat(many).isBetween(1L, few * 3 / 2));
		assertThat(KEPT).allSatisfy((name) -> assertThat(usesOfKeptPlan(name)).as(name).isPositive());
	}

	/** Take a new chain through a retry, a redrive, a cancellation and an erasure. */
	private List<Long> blocksPerJob(int length) {
		String tag = this.database.unique("chain");
		UUID last = this.node.queue().enqueue("work", "head", EnqueueOptions.idempotencyKey(tag).tags(tag));
		for (int link = 1; link < length; link++) {
			last = this.node.queue().enqueue("work", "link", EnqueueOptions.defaults().after(last).tags(tag));
		}
		failAll();
		long retry = blocksPerJob(BulkAction.retry(), tag, length);
		failAll();
		return List.of(retry, blocksPerJob(BulkAction.redrive(), tag, length),
				blocksPerJob(BulkAction.cancel(), tag, length), blocksPerJob(BulkAction.erase(), tag, 2 * length));
	}

	private long blocksPerJob(BulkAction action, String tag, int expected) {
		Jobs jobs = this.node.jobs();
		return blocks(() -> {
			UUID id = jobs.prepareBulk(action, JobSearch.of(JobFilter.all().tagged(tag))).id();
			assertThat(jobs.completeBulk(id, AUDIT).applied()).as(action.kind().label()).isEqualTo(expected);
		}) / expected;
	}

	private void failAll() {
		Polling.await("the chain to fail")
			.pollInSameThread()
			.until(() -> this.node.runNext().isEmpty() && count("job_run") == 0);
	}

	private Long usesOfKeptPlan(String name) {
		String text = SqlStatement.read("dev/workhorse/internal/" + name + ".sql").text();
		return this.jdbc.queryForObject("""
				select sum(generic_plans)
				from pg_prepared_statements
				where custom_plans = 0 and strpos(regexp_replace(statement, '\\$\\d+', '?', 'g'), ?) > 0""", Long.class,
				text);
	}

}
