package dev.workhorse.growth;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.JobCatalog;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that counts, folds and suggestions stop at their bounds.
 */
@Tag(Kind.COST)
class CatalogGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int BOUND = 10_001;

	@Test
	void readsNoMoreBlocksWithMoreJobs() {
		start((payload, job) -> null);
		seed(0, 1);
		long[] small = measure();
		seed(1, 4);
		long[] large = measure();
		for (int i = 0; i < small.length; i++) {
			assertThat(large[i]).as("blocks of call %d", i).isPositive().isLessThanOrEqualTo(small[i] * 3 / 2);
		}
	}

	private long[] measure() {
		JobCatalog catalog = Internals.of(this.node).jobs().catalog();
		SearchCriteria rare = SearchCriteria.ALL.ofType("rare");
		return new long[] {
				blocks(() -> assertThat(catalog.count(SearchCriteria.ALL).in(JobState.READY).isCapped()).isTrue()),
				blocks(() -> assertThat(catalog.count(rare).in(JobState.FAILED).isCapped()).isTrue()),
				blocks(() -> assertThat(catalog.searchFolded(SearchCriteria.ALL, null, 50).hits()).hasSize(1)),
				blocks(() -> assertThat(catalog.suggestions().types().items()).contains("tick")) };
	}

	// Each round adds as many ready, scheduled, failed and succeeded runs as a count
	// reads.
	private void seed(int fromRound, int toRound) {
		sql("""
				with seeded as (
				  select cast(lpad(to_hex(n), 32, '0') as uuid) as id, now() + n * interval '1 ms' as at,
				    (array['ready', 'scheduled', 'failed', 'succeeded'])[n / ? % 4 + 1] as state
				  from generate_series(?, ?) as n
				),
				job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, occurrence)
				  select id, 'default', 'tick', '1', 0, '{}', at, '{"name": "tick"}' from seeded
				),
				run as (
				  insert into workhorse.job_run (job_id, queue, type, priority, state, run_at)
				  select id, 'default', 'tick', 0, cast(state as workhorse.run_state), at
				  from seeded
				  where state in ('ready', 'scheduled')
				)
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				select id, state, 1, at from seeded where state in ('failed', 'succeeded')""", BOUND,
				4 * BOUND * fromRound, 4 * BOUND * toRound - 1);
	}

}
