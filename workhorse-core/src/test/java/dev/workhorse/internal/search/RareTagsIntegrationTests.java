package dev.workhorse.internal.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.Page;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A tag's jobs and their order do not depend on whether the tag counts as rare.
 */
@Tag(Kind.COST)
class RareTagsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Jobs jobs = database.jobs();

	@ParameterizedTest
	@ValueSource(ints = { JobScanner.MAX_JOBS_PER_SCAN - 1, JobScanner.MAX_JOBS_PER_SCAN + 1 })
	void pagesAndActionsReachEveryJobOfTheTag(int count) {
		JobFilter filter = JobFilter.all().tagged("campaign:" + count).in(JobState.READY);
		EnqueueRequest request = new EnqueueRequest("mail", 1, EnqueueOptions.defaults().tags("campaign:" + count));
		Queue queue = database.queue();
		List<UUID> ids = new ArrayList<>();
		while (ids.size() < count) {
			queue.enqueueAll(Collections.nCopies(Math.min(1_000, count - ids.size()), request))
				.forEach((result) -> ids.add(result.jobId()));
			queue.enqueue("mail", 2);
		}
		assertThat(search(JobSearch.of(filter).oldestFirst())).isEqualTo(ids);
		Collections.reverse(ids);
		assertThat(search(JobSearch.of(filter))).isEqualTo(ids);
		assertThat(list(filter)).isEqualTo(ids);
		assertThat(this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.of(filter)).total()).isEqualTo(count);
	}

	private List<UUID> search(JobSearch search) {
		List<UUID> found = new ArrayList<>();
		String cursor = null;
		do {
			SearchStep step = this.jobs.search(search, cursor, Bounds.MAX_PAGE);
			step.hits().forEach((hit) -> found.add(hit.id()));
			cursor = step.next();
		}
		while (cursor != null);
		return found;
	}

	private List<UUID> list(JobFilter filter) {
		List<UUID> found = new ArrayList<>();
		String cursor = null;
		do {
			Page<JobSummary> page = this.jobs.list(filter, cursor, Bounds.MAX_PAGE);
			page.items().forEach((job) -> found.add(job.id()));
			cursor = page.next();
		}
		while (cursor != null);
		return found;
	}

}
