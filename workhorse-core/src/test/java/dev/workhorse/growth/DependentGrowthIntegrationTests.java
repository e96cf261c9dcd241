package dev.workhorse.growth;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.internal.link.LinkChecker;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Releasing a dependent costs the same, however many others wait or are released with it.
 */
@Tag(Kind.COST)
class DependentGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int RELEASED = 20;

	private static final EnqueueOptions.Schedulable NOW = EnqueueOptions.defaults();

	private static final EnqueueOptions LATER = NOW.delay(Duration.ofDays(1));

	private static final Audit AUDIT = new Audit("operator", "test");

	@Test
	void releaseDoesNotReadTheWaitingDependentsOfItsKey() {
		assertRoughlyFlat("blocks to release dependents behind waiting ones", 100,
				(size) -> blocksOfARelease(size, RELEASED));
	}

	@Test
	void releaseOfManyReadsNeitherThemNorTheWaitingOnesForEachOther() {
		assertRoughlyFlat("blocks to release one of many dependents behind as many", 100,
				(size) -> blocksOfARelease(size, size));
	}

	@Test
	void releaseDoesNotReadTheNoticesOfOtherKeys() {
		assertRoughlyFlat("blocks to release a dependent beside the notices of other keys", 100, (size) -> {
			startEmpty();
			enqueueDependents(this.node.queue().enqueue("work", "", LATER), 100, (i) -> "tenant-" + i % 10);
			List<UUID> prerequisites = this.node.queue()
				.enqueueAll(Collections.nCopies(size, new EnqueueRequest("first", "")))
				.stream()
				.map(EnqueueResult::jobId)
				.toList();
			this.node.queue()
				.enqueueAll(IntStream.range(0, size)
					.mapToObj((i) -> dependent(prerequisites.get(i), "tenant-" + i % 10))
					.toList());
			checkAll();
			Jobs jobs = this.node.jobs();
			jobs.completeBulk(jobs.prepareBulk(BulkAction.cancel(), JobSearch.all().among(prerequisites)).id(), AUDIT);
			long blocks = blocks(this::checkAll);
			assertThat(count("job_waiter where released")).isEqualTo(size);
			return blocks / size;
		});
	}

	// The later dependent is due, while the earlier one has only a notice or is due
	// later.
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void earlierDependentIsFoundBehindManyWaitingOnes(boolean noticeTaken) {
		startEmpty();
		enqueueDependents(this.node.queue().enqueue("work", "", LATER), 50, (i) -> "tenant");
		UUID prerequisite = this.node.queue().enqueue("work", "");
		List<UUID> ids = this.node.queue()
			.enqueueAll(Collections.nCopies(3, dependent(prerequisite, "tenant")))
			.stream()
			.map(EnqueueResult::jobId)
			.sorted(Comparator.comparing(UUID::toString))
			.toList();
		checkAll();
		assertThat(earlierWaiter(ids.get(2))).isNull();
		this.node.jobs().cancel(prerequisite, AUDIT);
		if (noticeTaken) {
			this.jdbc.execute("select workhorse.take_link_notices('-infinity', workhorse.clock(), 1000)");
		}
		assertThat(count("link_notice")).isEqualTo((noticeTaken) ? 0 : 1);
		assertThat(earlierWaiter(ids.get(2))).isEqualTo(ids.get(0));
		assertThat(earlierWaiter(ids.get(0))).isNull();
	}

	private UUID earlierWaiter(UUID dependent) {
		return this.jdbc.queryForObject(
				"select workhorse.earlier_waiter(job_id, order_key) from workhorse.job_waiter where job_id = ?",
				UUID.class, dependent);
	}

	private void startEmpty() {
		sql("truncate workhorse.job_link, workhorse.job_waiter, workhorse.link_notice");
		start((payload, job) -> null);
	}

	private static EnqueueRequest dependent(UUID prerequisite, String key) {
		return new EnqueueRequest("work", "", NOW.afterEnd(prerequisite).concurrencyKey(key));
	}

	private long blocksOfARelease(int waiting, int released) {
		startEmpty();
		enqueueDependents(this.node.queue().enqueue("work", "", LATER), waiting, (i) -> "tenant");
		UUID prerequisite = this.node.queue().enqueue("work", "");
		enqueueDependents(prerequisite, released, (i) -> "tenant");
		checkAll();
		sql("vacuum analyze workhorse.job_waiter");
		long blocks = blocks(() -> {
			assertThat(this.node.run(prerequisite)).isPresent();
			checkAll();
		});
		assertThat(count("job_waiter where released")).isEqualTo(released);
		return blocks / released;
	}

	private void enqueueDependents(UUID prerequisite, int count, IntFunction<String> keys) {
		this.node.queue()
			.enqueueAll(IntStream.range(0, count).mapToObj((i) -> dependent(prerequisite, keys.apply(i))).toList());
	}

	private void checkAll() {
		LinkChecker checker = new LinkChecker(new SchemaJdbc(this.counter.dataSource(), "workhorse"),
				(queue, types) -> {
				}, new Listeners(List.of()));
		while (count("job_waiter where check_at is not null") + count("link_notice") > 0) {
			checker.checkIfDue(Duration.ZERO, "-infinity");
		}
	}

}
