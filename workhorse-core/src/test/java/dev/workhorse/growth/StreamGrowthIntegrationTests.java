package dev.workhorse.growth;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A stream costs the same for each hit, however many follow it.
 */
@Tag(Kind.COST)
class StreamGrowthIntegrationTests extends AbstractGrowthTests {

	private static final UUID OWNER = new UUID(0, 1);

	@ParameterizedTest
	@ValueSource(strings = { "members", "children", "tag", "text" })
	void streamDoesNotReadItsLaterHitsForEachPage(String criterion) {
		JobSearch search = switch (criterion) {
			case "members" -> JobSearch.all().membersOf(OWNER);
			case "children" -> JobSearch.all().childrenOf(OWNER);
			case "tag" -> JobSearch.of(JobFilter.all().tagged("rare"));
			default -> JobSearch.all().childrenOf(OWNER).matching("rare");
		};
		assertFlat("blocks to stream a job by " + criterion, 950, (size) -> {
			seed(size);
			List<UUID> ids = this.jdbc.queryForList("select id from workhorse.job order by id desc", UUID.class);
			return blocks(() -> assertThat(this.node.jobs().stream(search).map(SearchHit::id).toList()).isEqualTo(ids))
					/ size;
		});
	}

	@Test
	void laterPagesLeaveOutJobsThatNoLongerMatchAndIncludeNewOnes() {
		seed(3_000);
		Iterator<SearchHit> hits = this.node.jobs()
			.stream(JobSearch.of(JobFilter.all().in(JobState.READY)).childrenOf(OWNER).oldestFirst())
			.iterator();
		List<UUID> found = new ArrayList<>();
		IntStream.range(0, 200).forEach((hit) -> found.add(hits.next().id()));
		sql("""
				update workhorse.job_run
				set state = 'scheduled'
				where job_id in (select id from workhorse.job order by id offset 1100 limit 1200)""");
		sql("update workhorse.job set parent_id = ?, child_name = 'new' where id = ?", OWNER, newestJob());
		hits.forEachRemaining((hit) -> found.add(hit.id()));
		assertThat(found).hasSize(1_801)
			.isEqualTo(this.jdbc.queryForList("select job_id from workhorse.job_run where state = 'ready' order by 1",
					UUID.class));
	}

	@Test
	void pageThatStopsAtItsMaxBytesLosesNoHit() {
		seed(500);
		Iterator<SearchHit> hits = this.node.jobs()
			.stream(JobSearch.all().childrenOf(OWNER).matching("rare"))
			.iterator();
		List<UUID> found = new ArrayList<>(List.of(hits.next().id()));
		sql("update workhorse.job set concurrency_key = repeat('x', ?)", HeapShare.MAX_STATEMENT_BYTES / 300);
		hits.forEachRemaining((hit) -> found.add(hit.id()));
		assertThat(found).hasSize(500).doesNotHaveDuplicates();
	}

	private UUID newestJob() {
		return this.node.queue().enqueue("work", "");
	}

	private void seed(int count) {
		sql("truncate workhorse.job_link");
		start((payload, job) -> null);
		sql("""
				with seeded as (select cast(lpad(to_hex(n + 1), 32, '0') as uuid) as id, n from generate_series(1, ?) as n),
				job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, tags, parent_id, child_name)
				  select id, 'default', 'work', '1', 0, '{}', now(), '{rare}', ?, n from seeded
				),
				run as (
				  insert into workhorse.job_run (job_id, queue, type, priority, state, run_at)
				  select id, 'default', 'work', 0, 'ready', now() from seeded
				)
				insert into workhorse.job_link (waiter_id, place, job_id, kind, own)
				select ?, n, id, 'member', true from seeded""",
				count, OWNER, OWNER);
	}

}
