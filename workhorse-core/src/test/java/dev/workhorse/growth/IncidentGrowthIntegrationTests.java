package dev.workhorse.growth;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntToLongFunction;

import dev.workhorse.internal.operations.bulk.BulkSlices;
import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The bulk actions that put an incident right, as the page sends them: with its filters,
 * in steps, and on a warm connection that has PostgreSQL's default settings.
 */
@Tag(Kind.COST)
class IncidentGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "the provider is back");

	private static final String ERROR = "java.io.IOException";

	/** Indexes of a single page would make the small size look cheaper than it is. */
	private static final int SMALL = TestSize.of(500, 5_000);

	/** The driver and PostgreSQL each take five uses to settle on a plan. */
	private static final int WARM_UP_ROUNDS = 11;

	@BeforeAll
	void useTheSettingsOfAnApplication() {
		sql("reset enable_seqscan; reset enable_bitmapscan; reset plan_cache_mode");
	}

	@AfterEach
	void forgetTheActions() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
		sql("truncate workhorse.bulk_action, workhorse.bulk_action_job");
	}

	@ParameterizedTest
	@EnumSource
	void eachJobCostsTheSameToCountAndToChange(Step step) {
		List<Long> changes = new ArrayList<>();
		assertFlatWhenWarm(step, "blocks to count a job", (size) -> {
			List<BulkProgress> counts = new ArrayList<>();
			long blocks = blocks(() -> counts.add(begin(step).finish()));
			changes.add(blocksToApply(counts.get(0), size) / size);
			return blocks / size;
		});
		assertThat(changes.get(1)).as("blocks to change a job").isLessThanOrEqualTo(changes.get(0) * 3 / 2);
	}

	private long blocksToApply(BulkProgress count, int size) {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
		return blocks(() -> assertThat(this.node.jobs().completeBulk(count.id(), AUDIT).applied()).isEqualTo(size));
	}

	@ParameterizedTest
	@EnumSource(names = { "RUN_AGAIN", "CANCEL" })
	void requestsAfterTheLastPageReadOnlyTheJobsWithRelatives(Step step) {
		assertFlatWhenWarm(step, "blocks after the last page", (size) -> {
			SteppedCount count = begin(step);
			while (count.isSelecting()) {
				count.step();
			}
			return blocks(() -> assertThat(count.finish().total()).isEqualTo(size));
		});
	}

	@Test
	void pageOfLettersCostsTheSameHoweverFewMatch() {
		assertFlatWhenWarm(Step.DISMISS, "blocks of a page without a match", (size) -> blocks(
				() -> SteppedCount.begin(this.node, BulkAction.dismiss(), DeadLetterFilter.all().withError("a.Rare"))));
	}

	@Test
	void lateSliceDoesNotPassTheRowsOfEarlierOnes() {
		assertFlat("blocks of the last slice", TestSize.of(4_000, 40_000), (size) -> {
			start((payload, job) -> null);
			UUID action = this.node.jobs().prepareBulk(BulkAction.runNow(), JobSearch.all()).id();
			sql("""
					insert into workhorse.bulk_action_job (action_id, turn, place, job_id, replacements)
					select ?, n, 0, gen_random_uuid(), 0 from generate_series(1, ?) as n""", action, size + 1);
			sql("update workhorse.bulk_action set total = ? where id = ?", size + 1, action);
			BulkSlices.setJobsPerSlice(size);
			Internals.of(this.node).jobs().proceedBulk(action, AUDIT);
			return blocks(
					() -> assertThat(Internals.of(this.node).jobs().proceedBulk(action, AUDIT).isDone()).isTrue());
		});
	}

	// PostgreSQL has last analyzed the store before the incident, when few jobs had
	// failed.
	private void assertFlatWhenWarm(Step step, String measure, IntToLongFunction cost) {
		assertFlat(measure + ", " + step, SMALL, (size) -> {
			start((payload, job) -> null);
			BulkSlices.setJobsPerSlice(2);
			seedJobs("done", 1_000);
			sql("""
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
					select id, case when cast(payload as integer) % 200 = 0 then 'failed' else 'succeeded' end, 1, created_at
					from workhorse.job order by md5(cast(id as text))""");
			sql("analyze workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.bulk_action_job");
			for (int round = 0; round < WARM_UP_ROUNDS; round++) {
				begin(step).finish();
			}
			seedIncident(step, size);
			return cost.applyAsLong(size);
		});
	}

	private void seedIncident(Step step, int size) {
		seedJobs("work", size);
		String error = "{\"type\": \"" + ERROR + "\"}";
		sql("""
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				select id, created_at, 'attempt-failed', 1, cast(? as jsonb) from workhorse.job where type = 'work'""",
				error);
		if (step == Step.RETRY_ALL_NOW || step == Step.CANCEL) {
			sql("""
					insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, attempt, fence)
					select id, queue, type, 'scheduled', 0, created_at + interval '9 days', 1, 1
					from workhorse.job where type = 'work'""");
		}
		else {
			sql("""
					insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at)
					select id, 'failed', 1, cast(? as jsonb), created_at from workhorse.job where type = 'work'""",
					error);
		}
	}

	private SteppedCount begin(Step step) {
		JobSearch retrying = JobSearch.of(JobFilter.all().ofType("work")).retrying().withError(ERROR);
		DeadLetterFilter group = DeadLetterFilter.all()
			.ofType("work")
			.withError(ERROR)
			.failedBetween(Instant.EPOCH, Instant.now());
		return switch (step) {
			case RETRY_ALL_NOW -> SteppedCount.begin(this.node, BulkAction.runNow(), retrying);
			case CANCEL -> SteppedCount.begin(this.node, BulkAction.cancel(), retrying);
			case RUN_AGAIN -> SteppedCount.begin(this.node, BulkAction.retry(), group);
			case START_OVER -> SteppedCount.begin(this.node, BulkAction.redrive(), group);
			case DISMISS -> SteppedCount.begin(this.node, BulkAction.dismiss(), group);
		};
	}

	/** The buttons of the page. */
	enum Step {

		RETRY_ALL_NOW, CANCEL, RUN_AGAIN, START_OVER, DISMISS

	}

}
