package dev.workhorse.internal.search;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * A search finds the same jobs in both orders.
 */
class OldestFirstIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	OldestFirstIntegrationTests() {
		super(database);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void pagesAreThoseOfNewestFirstInReverse() {
		List<UUID> accepted = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			accepted.addAll(List.of(run("call", NOW.tags("ada")), run("work", NOW), enqueue("work", LATER)));
		}
		UUID waiter = enqueue("work", NOW.after(accepted.get(2), accepted.get(5), accepted.get(8)));
		accepted.add(waiter);
		JobSearch all = JobSearch.all();
		assertThat(pages(all.oldestFirst())).isEqualTo(accepted);
		for (JobSearch search : List.of(all, all.waitingToRun(), all.matching("ada"), all.matchingError("provider"),
				all.among(accepted), all.membersOf(waiter), all.inWorkflowOf(waiter), all.onNode("worker"),
				JobSearch.of(JobFilter.all().tagged("ada")))) {
			List<UUID> expected = pages(search);
			Collections.reverse(expected);
			assertThat(pages(search.oldestFirst())).hasSizeGreaterThan(2).isEqualTo(expected);
		}
	}

	@Test
	void cursorSkipsNoNeighbourAndKeepsTheEndOfThePeriod() {
		List<UUID> ids = List.of(new UUID(0x1ffff, -1), new UUID(0x20000, 0), new UUID(0x20000, Long.MAX_VALUE),
				new UUID(0x20000, Long.MIN_VALUE), new UUID(0x20000, -1), new UUID(0x20001, 0), new UUID(0x30000, 0));
		ids.forEach((id) -> database.jdbc().update("""
				with job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				  values (?, 'default', 'work', '1', 0, '{}', now())
				  returning id
				)
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				select id, 'succeeded', 1, now() from job""", id));
		JobSearch period = JobSearch
			.of(JobFilter.all().acceptedBetween(Instant.ofEpochMilli(2), Instant.ofEpochMilli(3)))
			.oldestFirst();
		assertThat(walk((after) -> this.jobs.search(period, after, 1))).isEqualTo(ids.subList(1, 6));
		assertThat(this.jobs.search(JobSearch.all().oldestFirst(), new UUID(-1, -1).toString(), 1).hits()).isEmpty();
	}

	@Test
	void foldStandsWhereItBeganAndShowsItsNewestRun() {
		this.node.recurringJobs().put("sync", "work", "", Recurrence.every(HOUR));
		runOccurrence("sync");
		UUID between = run("work", NOW);
		UUID newestRun = runOccurrence("sync");
		List<SearchHit> hits = this.jobs.catalog()
			.searchFolded(SearchCriteria.of(JobSearch.all().oldestFirst()), null, 10)
			.hits();
		assertThat(hits).extracting(SearchHit::id, (hit) -> ((FoundHit) hit).foldedRuns())
			.containsExactly(tuple(newestRun, 2), tuple(between, 0));
		assertThat(hits.get(0))
			.isEqualTo(this.jobs.catalog().searchFolded(SearchCriteria.of(JobSearch.all()), null, 10).hits().get(0));
	}

	@Test
	void actionsReachTheSameJobs() {
		run("call", NOW);
		run("call", NOW);
		UUID waiter = enqueue("work", NOW.after(enqueue("work", LATER)));
		JobSearch all = JobSearch.all().oldestFirst();
		assertThat(this.jobs.prepareBulk(BulkAction.retry(), all).total()).isEqualTo(2);
		assertThat(this.jobs.prepareBulk(BulkAction.cancel(), all).total()).isEqualTo(2);
		assertThat(this.jobs.prepareBulk(BulkAction.cancel(), all.membersOf(waiter)).total()).isOne();
	}

	private List<UUID> pages(JobSearch search) {
		List<UUID> ids = walk((after) -> this.jobs.search(search, after, 2));
		assertThat(walk((after) -> this.jobs.catalog().searchFolded(SearchCriteria.of(search), after, 2)))
			.isEqualTo(ids);
		return ids;
	}

	private static List<UUID> walk(Function<String, SearchStep> step) {
		List<UUID> ids = new ArrayList<>();
		String after = null;
		do {
			SearchStep page = step.apply(after);
			page.hits().forEach((hit) -> ids.add(hit.id()));
			assertThat(ids).doesNotHaveDuplicates();
			after = page.next();
		}
		while (after != null);
		return ids;
	}

}
