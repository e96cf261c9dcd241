package dev.workhorse.growth;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how many statements a worker sends.
 */
@Tag(Kind.COST)
class StatementBudgetIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final AtomicInteger begun = new AtomicInteger();

	private final Semaphore end = new Semaphore(0);

	@Test
	void drainsShortJobsInBatches() {
		int jobs = 2_000;
		Queue queue = database.queue();
		database.transaction().executeWithoutResult((status) -> {
			for (int i = 0; i < jobs; i++) {
				queue.enqueue("short", i);
			}
		});
		StatementCounter counter = StatementCounter.on(database.dataSource());
		AtomicInteger mostInHand = new AtomicInteger();
		AtomicInteger ran = new AtomicInteger();
		this.nodes.freezeClock();
		this.nodes.start((node) -> node.workerDataSource(counter.dataSource())
			.pollInterval(Duration.ofSeconds(1))
			.listener(new WorkhorseListener() {

				@Override
				public void onClaim(String name, int claimed) {
					mostInHand.accumulateAndGet(claimed, Math::max);
				}

			})
			.handler(HandlerDefinition.of("short", Integer.class, (payload, context) -> {
				ran.incrementAndGet();
				return null;
			})));
		Polling.await("all run").until(() -> database.count("job_run") == 0);
		assertThat(ran).hasValue(jobs);
		assertThat(counter.statements()).as("statements for %d jobs", jobs).isLessThan(jobs / 10);
		assertThat(mostInHand.get()).as("the largest claim").isBetween(11, 510);
	}

	@Test
	void doesNotClaimSlowJobsAhead() {
		for (int i = 0; i < 12; i++) {
			database.queue().enqueue("slow", i, EnqueueOptions.defaults().queue("slow"));
		}
		Workhorse node = this.nodes.start((builder) -> builder.workOn("slow", 3)
			.handler(HandlerDefinition.of("slow", Integer.class, (payload, context) -> block())));
		for (int begun = 3; begun <= 12; begun++) {
			awaitSlowHandlers(node, begun);
			assertThat(Internals.of(node).workerStatus().inFlight().getOrDefault("slow", 0)).isLessThanOrEqualTo(3);
			this.end.release();
		}
		this.end.release(2);
		Polling.await("all run").until(() -> database.count("job_run") == 0);
	}

	@Test
	void claimsOnceForEachJobThatComesAloneInATransaction() {
		int jobs = 20;
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Workhorse node = this.nodes.start((builder) -> builder.workerDataSource(counter.dataSource())
			.pollInterval(Duration.ofMinutes(1))
			.workOn("calm", 5)
			.handler(HandlerDefinition.of("single", Integer.class, (payload, context) -> null)));
		Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
		this.nodes.pollAndClaim();
		int ofTheStart = claims(counter);
		for (int i = 0; i < jobs; i++) {
			database.transaction()
				.executeWithoutResult(
						(status) -> node.queue().enqueue("single", 1, EnqueueOptions.defaults().queue("calm")));
			Polling.await("ended").until(() -> database.count("job_run") == 0);
		}
		assertThat(claims(counter) - ofTheStart).as("claims for %d jobs", jobs).isBetween(jobs, jobs + 5);
	}

	@Test
	void endOfAJobMakesRoomForTheNextWithoutAPoll() {
		for (int i = 0; i < 5; i++) {
			database.queue().enqueue("next", i, EnqueueOptions.defaults().queue("narrow"));
		}
		// polls and heartbeats come later than the test is patient
		Workhorse node = this.nodes.start((builder) -> builder.pollInterval(Duration.ofMinutes(1))
			.lease(Duration.ofHours(1))
			.workOn("narrow", 1)
			.handler(HandlerDefinition.of("next", Integer.class, (payload, context) -> block())));
		for (int begun = 1; begun <= 5; begun++) {
			awaitSlowHandlers(node, begun);
			this.end.release();
		}
		Polling.await("all run").until(() -> database.count("job_run") == 0);
	}

	private static int claims(StatementCounter counter) {
		return Collections.frequency(counter.sql().stream().map(StatementBudgetIntegrationTests::kind).toList(),
				"claim");
	}

	private Object block() throws InterruptedException {
		this.begun.incrementAndGet();
		this.end.acquire();
		return null;
	}

	/** Let the handlers take 250 ms, and the dispatcher claim what it may. */
	private void awaitSlowHandlers(Workhorse node, int begun) {
		Polling.await(begun + " starts").until(() -> this.begun.get() >= begun);
		Loops loops = Loops.of(node);
		loops.advance(Duration.ofMillis(250));
		loops.dispatch();
	}

	@Test
	void idleNodeSendsFewStatements() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Workhorse idle = this.nodes.start((node) -> node.workerDataSource(counter.dataSource())
			.pollInterval(Duration.ofSeconds(1))
			.lease(Duration.ofMinutes(30))
			.workOn("one", 5)
			.workOn("two", 5)
			.handler(HandlerDefinition.of("idle", Integer.class, (payload, context) -> null)));
		Polling.await("listening").until(() -> Internals.of(idle).workerStatus().listening());
		Polling.await("the statements of the start are over")
			.until(() -> Collections.frequency(
					counter.sql().stream().map(StatementBudgetIntegrationTests::kind).toList(), "promotion") >= 2);
		long start = NodeClock.nanos();
		counter.reset();
		Loops loops = Loops.of(idle);
		for (int i = 0; i < 12; i++) {
			// During a poll the next one is not planned, so the clock cannot make it due.
			Polling.await("the next poll being planned")
				.until(() -> !loops.loop(JobPromoter.class).overdue().plusSeconds(1).isNegative());
			loops.advanceAndRun(Duration.ofMillis(250));
		}
		assertThat(counter.sql().stream().map(StatementBudgetIntegrationTests::kind).distinct())
			.as("one question for all queues and all the rest")
			.containsExactly("promotion");
		assertThat(counter.statements())
			.isLessThanOrEqualTo((int) Duration.ofNanos(NodeClock.nanos() - start).toSeconds() + 1);
	}

	private static String kind(String sql) {
		if (sql.contains("leases_expired")) {
			return "promotion";
		}
		return (sql.contains("picked")) ? "claim" : sql;
	}

}
