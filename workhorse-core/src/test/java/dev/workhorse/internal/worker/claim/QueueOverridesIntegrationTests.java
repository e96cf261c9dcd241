package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.QueueTuning;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class QueueOverridesIntegrationTests {

	private static final Audit ADA = new Audit("ada", "night");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Nodes nodes = new Nodes(database);

	private final Workhorse operator = this.nodes.start((builder) -> builder);

	private final OperatorJobs jobs = database.jobs();

	private final String queue = database.unique("mail");

	private final Semaphore returns = new Semaphore(0);

	/** How many handlers ran at each start, including the new one. */
	private final List<Integer> starts = new CopyOnWriteArrayList<>();

	private final AtomicInteger running = new AtomicInteger();

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void notificationRaisesAndLowersTheConcurrencyOfAnotherNode() {
		enqueue(9);
		Workhorse node = start(Duration.ofMinutes(1));
		awaitStarts(2);
		Polling.await("the node to listen").until(() -> Internals.of(node).workerStatus().listening());
		this.operator.jobs().overrideLimits(this.queue, QueueLimits.none().withConcurrency(12), ADA);
		awaitStarts(9);
		this.operator.jobs().overrideLimits(this.queue, QueueLimits.none().withConcurrency(1), ADA);
		Polling.await("the lower concurrency")
			.until(() -> Internals.of(node).workerStatus().freeSlots().get(this.queue) == 0);
		enqueue(30);
		this.returns.release(39);
		awaitStarts(39);
		assertThat(this.starts.subList(9, 39)).containsOnly(1);
	}

	@Test
	void newNodesObeyTheOverrideUntilAPollFindsItReset() {
		this.jobs.overrideLimits(this.queue, QueueLimits.none().withRate(1, Duration.ofHours(1)), ADA);
		enqueue(4);
		start(Duration.ofMillis(50));
		start(Duration.ofMillis(50));
		awaitStarts(1);
		assertThat(this.jobs.list(JobFilter.all().inQueue(this.queue).in(JobState.READY), null, 10).items()).hasSize(3);
		assertThat(this.jobs.resetLimits(this.queue, ADA)).isTrue();
		awaitStarts(4);
		assertThat(this.jobs.resetLimits(this.queue, ADA)).isFalse();
		assertThat(this.jobs.limits(this.queue).changes()).extracting(QueueTuning.Change::audit)
			.containsExactly(ADA, ADA);
	}

	@Test
	void showsBothValuesAndKeepsAnOrderedQueueOrdered() {
		this.nodes.start((builder) -> builder.workOn(this.queue, 4)
			.ordered(this.queue)
			.handler(HandlerDefinition.of("mail", String.class, (payload, job) -> null)));
		Polling.await("the first heartbeat")
			.until(() -> this.jobs.limits(this.queue).configured().concurrency() != null);
		for (int total = 1; total <= 22; total++) {
			this.jobs.overrideLimits(this.queue, QueueLimits.none().withTotalConcurrency(total), ADA);
		}
		QueueTuning tuning = this.jobs.limits(this.queue);
		assertThat(tuning.configured()).isEqualTo(QueueLimits.none().withConcurrency(4).withConcurrencyPerKey(1));
		assertThat(tuning.effective()).isEqualTo(tuning.configured().withTotalConcurrency(22));
		assertThat(tuning.changes()).hasSize(20);
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.jobs.overrideLimits(this.queue, QueueLimits.none().withConcurrencyPerKey(2), ADA))
			.withMessageContaining("ordered");
	}

	private Workhorse start(Duration pollInterval) {
		return this.nodes.start((builder) -> builder.workOn(this.queue, 2)
			.lease(Duration.ofMinutes(30))
			.pollInterval(pollInterval)
			.handler(HandlerDefinition.of("mail", String.class, (payload, job) -> {
				this.starts.add(this.running.incrementAndGet());
				this.returns.acquire();
				return this.running.decrementAndGet();
			})));
	}

	private void enqueue(int count) {
		for (int i = 0; i < count; i++) {
			this.operator.queue().enqueue("mail", "text", EnqueueOptions.defaults().queue(this.queue));
		}
	}

	private void awaitStarts(int count) {
		Polling.await(count + " starts")
			.atMost(Duration.ofSeconds(45))
			.until(this.starts::size, (started) -> started == count);
	}

}
