package dev.workhorse.growth;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the advice of {@code docs/operating/page.md} for a count whose longest request
 * takes too long: act on one period at a time.
 */
@Tag(Kind.COST)
class CountByPeriodIntegrationTests extends AbstractGrowthTests {

	private static final int PERIODS = 5;

	private static final int JOBS_PER_PERIOD = 200;

	private static final JobFilter WORK = JobFilter.all().ofType("work");

	@Test
	void periodsShortenTheLongestRequestAndTogetherReachEachJobOnce() {
		start((payload, job) -> null);
		List<Instant> bounds = new ArrayList<>(List.of(Instant.now()));
		for (int period = 0; period < PERIODS; period++) {
			enqueueDependents();
			bounds.add(Instant.now());
		}
		long forAll = countWithLongestRequest(WORK).blocks();

		long applied = 0;
		for (int period = 0; period < PERIODS; period++) {
			Count count = countWithLongestRequest(WORK.acceptedBetween(bounds.get(period), bounds.get(period + 1)));
			assertThat(count.blocks()).isPositive().isLessThan(forAll / 2);
			applied += this.node.jobs().completeBulk(count.action(), new Audit("ada", "Ticket 17")).applied();
		}

		assertThat(applied).isEqualTo(PERIODS * JOBS_PER_PERIOD);
		assertThat(this.node.jobs().stream(JobSearch.of(WORK))).allMatch((job) -> job.state() == JobState.CANCELLED);
	}

	private void enqueueDependents() {
		UUID prerequisite = this.node.queue().enqueue("prepare", "x");
		EnqueueRequest dependent = new EnqueueRequest("work", "x", EnqueueOptions.defaults().after(prerequisite));
		this.node.queue().enqueueAll(Collections.nCopies(JOBS_PER_PERIOD, dependent));
	}

	private Count countWithLongestRequest(JobFilter filter) {
		AtomicReference<SteppedCount> count = new AtomicReference<>();
		long longest = blocks(
				() -> count.set(SteppedCount.begin(this.node, BulkAction.cancel(), JobSearch.of(filter))));
		while (!count.get().isFinished()) {
			longest = Math.max(longest, blocks(count.get()::step));
		}
		return new Count(count.get().id(), longest);
	}

	private record Count(UUID action, long blocks) {
	}

}
