package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Invariants;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three floods come due together, and three nodes make them ready while an operator
 * cancels one. The jobs of an ordered queue are due amid them.
 */
@Tag(Kind.PROCESS)
class FloodsIntegrationTests {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	/** Several times what one statement makes ready. */
	private static final int FLOOD = 4_000;

	private static final int ORDERED = 80;

	private static final int KEYS = 4;

	private static final Duration SPAN = Duration.ofMinutes(10);

	private final CoreDatabase database = CoreDatabase.create();

	private final List<Workhorse> nodes = new ArrayList<>();

	private final Queue<Integer> ran = new ConcurrentLinkedQueue<>();

	@AfterEach
	void stopNodes() {
		this.nodes.forEach((node) -> node.stop(Duration.ofSeconds(5)));
		this.database.close();
	}

	@Test
	void noJobIsMissedAndOrderedKeysStayInOrder() {
		this.database.clock().freezeAt(NOW);
		for (String queue : List.of("first", "second", "withdrawn")) {
			schedule(FLOOD, (job) -> EnqueueOptions.withoutKey().queue(queue));
		}
		schedule(ORDERED, (job) -> EnqueueOptions.withoutKey().queue("ordered").concurrencyKey("key-" + job % KEYS));
		List.of("a", "b", "c").forEach(this::startNode);
		Jobs jobs = this.nodes.get(0).jobs();
		BulkProgress cancel = jobs.prepareBulk(BulkAction.cancel(), JobSearch.of(JobFilter.all().inQueue("withdrawn")));

		this.database.clock().advance(SPAN);
		Polling.await("a backlog").until(() -> count("shared_look where name like 'backlog of %'") > 0);
		jobs.completeBulk(cancel.id(), new Audit("ada", "flood"));

		Polling.await("the end of the floods")
			.until(() -> count("job_run where state <> 'ready' or queue = 'ordered'") == 0);
		assertThat(count("job_run")).isEqualTo(2 * FLOOD);
		assertThat(count("job_outcome where state = 'cancelled'")).isEqualTo(FLOOD);
		assertThat(this.ran).hasSize(ORDERED).doesNotHaveDuplicates();
		IntStream.range(0, KEYS)
			.forEach((key) -> assertThat(this.ran.stream().filter((job) -> job % KEYS == key).toList()).isSorted());
		Invariants.check(this.database.dataSource());
	}

	/** Spread the due times of the jobs evenly over the span. */
	private void schedule(int jobs, IntFunction<EnqueueOptions.Schedulable> options) {
		List<EnqueueRequest> requests = IntStream.rangeClosed(1, jobs)
			.mapToObj((job) -> new EnqueueRequest("work", job,
					options.apply(job).delay(SPAN.multipliedBy(job).dividedBy(jobs))))
			.toList();
		for (int first = 0; first < jobs; first += 1_000) {
			this.database.queue().enqueueAll(requests.subList(first, Math.min(jobs, first + 1_000)));
		}
	}

	private void startNode(String name) {
		Workhorse node = Workhorse.builder(this.database.dataSource())
			.name(name)
			.lease(Duration.ofHours(1))
			.pollInterval(Duration.ofMillis(20))
			.workOn("ordered", 2)
			.ordered("ordered")
			.handler(HandlerDefinition.of("work", Integer.class, (job, context) -> this.ran.add(job)))
			.build();
		this.nodes.add(node);
		node.start();
	}

	private int count(String rows) {
		return this.database.jdbc().queryForObject("select count(*) from workhorse." + rows, Integer.class);
	}

}
