package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobItem;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TenantScope;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for how workers gather the jobs of a batch handler.
 */
class BatchClaimsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final Queue queue = database.queue();

	private final String name = database.unique("queue");

	private final EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue(this.name);

	private final List<List<Integer>> calls = new CopyOnWriteArrayList<>();

	private final HandlerDefinition handler = HandlerDefinition.ofBatch("batch", Integer.class, 4,
			(items) -> this.calls.add(items.stream().map(JobItem::payload).sorted().toList()));

	@Test
	void backlogMakesFullBatchesAndOtherTypesKeepTheirPosition() {
		enqueue(0, 2);
		this.queue.enqueue("plain", -1, this.options);
		enqueue(2, 9);
		start(this.handler, (node) -> node.workOn(this.name, 1));
		awaitJobs(10);
		assertThat(this.calls).containsExactly(List.of(0, 1, 2, 3), List.of(-1), List.of(4, 5, 6, 7), List.of(8));
	}

	@Test
	void jobsStayUnclaimedUntilTheBatchIsFullOrItsBatchLingerIsOver() {
		List<UUID> jobs = enqueue(0, 6);
		start(this.handler.linger(Duration.ofSeconds(30)), UnaryOperator.identity());
		awaitJobs(4);
		database.clock().advance(Duration.ofSeconds(29));
		this.nodes.await(this.queue.enqueue("plain", -1, this.options), JobState.SUCCEEDED);
		assertThat(this.nodes.job(jobs.get(4)).state()).isEqualTo(JobState.READY);
		database.clock().advance(Duration.ofSeconds(1));
		awaitJobs(7);
		assertThat(this.calls).containsExactly(List.of(0, 1, 2, 3), List.of(-1), List.of(4, 5));
	}

	@Test
	void orderedQueueGivesABatchOneJobOfEachKey() {
		IntStream.range(0, 9)
			.forEach((i) -> this.queue.enqueue("batch", i, this.options.concurrencyKey("key-" + i % 3)));
		start(this.handler, (node) -> node.workOn(this.name, 1).ordered(this.name));
		awaitJobs(9);
		assertThat(this.calls.get(0)).containsExactly(0, 1, 2);
		assertThat(this.calls).allSatisfy((call) -> assertThat(call).map((i) -> i % 3).doesNotHaveDuplicates());
		assertThat(this.calls.stream().flatMap(List::stream).collect(Collectors.groupingBy((i) -> i % 3)).values())
			.allSatisfy((ofKey) -> assertThat(ofKey).isSorted());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void limitsCountJobs(boolean rate) {
		enqueue(0, 8);
		start(this.handler,
				(node) -> ((rate) ? node.limitRate(this.name, 3, Duration.ofHours(1)) : node.limitTotal(this.name, 3))
					.workOn(this.name, 1));
		awaitJobs((rate) ? 3 : 8);
		assertThat(this.calls.get(0)).containsExactly(0, 1, 2);
	}

	@Test
	void stopReleasesAllItemsUncounted() {
		List<UUID> jobs = enqueue(0, 3);
		Workhorse node = start(HandlerDefinition.ofBatch("batch", Integer.class, 4, (items) -> {
			this.calls.add(items.stream().map(JobItem::payload).toList());
			new CountDownLatch(1).await();
		}), UnaryOperator.identity());
		awaitJobs(3);
		assertThat(Internals.of(node).workerStatus().inFlight()).containsEntry(this.name, 1);
		node.stop(Duration.ZERO);
		assertThat(jobs).map(this.nodes::job)
			.extracting(JobDetails::state, JobDetails::attempt)
			.containsOnly(tuple(JobState.READY, 0));
	}

	@Test
	void batchRunsAsTheTenantOfItsStore() throws Exception {
		OneTenant tenant = new OneTenant();
		UUID job = enqueue(0, 1).get(0);
		Workhorse node = start(
				HandlerDefinition.ofBatch("batch", Integer.class, 4, (items) -> items.get(0).succeed(tenant.current())),
				(builder) -> builder.stores(tenant));
		assertThat(tenant.callIn("shop", () -> node.workflows().await(job, String.class, Polling.TIMEOUT)))
			.isEqualTo("shop");
	}

	private Workhorse start(HandlerDefinition batches, UnaryOperator<WorkhorseBuilder> customizer) {
		return this.nodes.start((node) -> customizer.apply(node.workOn(this.name, 10)
			.lease(Duration.ofHours(1))
			.handler(batches)
			.handler(HandlerDefinition.of("plain", Integer.class, (number, job) -> this.calls.add(List.of(number))))));
	}

	private List<UUID> enqueue(int from, int to) {
		return IntStream.range(from, to).mapToObj((i) -> this.queue.enqueue("batch", i, this.options)).toList();
	}

	private void awaitJobs(int count) {
		Polling.await(count + " jobs")
			.untilAsserted(() -> assertThat(this.calls.stream().flatMap(List::stream)).hasSize(count));
	}

	private static final class OneTenant extends TenantScope implements JobStores {

		@Override
		public List<JobStore> all() {
			return List.of(JobStore.named("shop"));
		}

	}

}
