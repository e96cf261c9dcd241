package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the advice on fan-outs in {@code docs/performance.md}, and on {@code stalled}
 * in {@code docs/operating/runbook.md}. A delay is measured in rounds of a node's loops.
 */
@Tag(Kind.DOCS)
class BacklogDocsIntegrationTests {

	private static final int PARTS = 5;

	private final CoreDatabase database = CoreDatabase.create();

	private final Workhorse node = this.database.builder()
		.manual()
		.handler(doingNothing("newsletter").subscribedTo(Subscription.to("published")))
		.handler(doingNothing("receipt").subscribedTo(Subscription.to("paid")))
		.handler(HandlerDefinition.of("order", String.class,
				(payload, job) -> job.awaitEvent("stock", EventMatch.of("restocked"), String.class)))
		.build();

	private Loops loops;

	@BeforeEach
	void start() {
		this.database.clock().freezeAt(Instant.parse("2030-01-01T00:00:00Z"));
		this.node.start();
		this.loops = Loops.of(this.node);
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
		this.database.close();
	}

	@Test
	void eventWaitsForAWholeFanOutOfEvents() {
		publish(PARTS * 15);
		assertThat(roundsUntilAnotherEventHasItsJob()).isGreaterThan(3);
	}

	@Test
	void eventWaitsOnlyForOnePartOfAFanOutOfEvents() {
		for (int part = 0; part < PARTS; part++) {
			publish(15);
			assertThat(roundsUntilAnotherEventHasItsJob()).isOne();
		}
		assertThat(count("newsletter", JobState.READY)).isEqualTo(PARTS * 15);
	}

	@Test
	void dependentWaitsForAWholeFanOutOfDependents() {
		releaseDependents("newsletter", PARTS * 150);
		assertThat(roundsUntilAnotherDependentIsReady()).isGreaterThan(3);
	}

	@Test
	void dependentWaitsOnlyForOnePartOfAFanOutOfDependents() {
		for (int part = 0; part < PARTS; part++) {
			releaseDependents("newsletter", 150);
			assertThat(roundsUntilAnotherDependentIsReady()).isOne();
		}
		assertThat(count("newsletter", JobState.READY)).isEqualTo(PARTS * 150);
	}

	@Test
	void nothingWaitsForAFanOutWithEnqueueAll() {
		enqueueAll("newsletter", 1_000, EnqueueOptions.defaults());
		assertThat(roundsUntilAnotherEventHasItsJob()).isOne();
		assertThat(roundsUntilAnotherDependentIsReady()).isOne();
	}

	@Test
	void stalledWakeUpsKeepFallingUntilTheIssueHasGone() {
		enqueueAll("order", 1_000, EnqueueOptions.defaults());
		enqueueAll("order", 1_000, EnqueueOptions.defaults());
		enqueueAll("order", 100, EnqueueOptions.defaults());
		for (int claim = 0; claim < 21; claim++) {
			this.loops.finish(this.loops.queue("default").claim(100));
		}
		assertThat(count("order", JobState.WAITING)).isEqualTo(2_100);
		this.node.conductor().emit("restocked", "tea");
		this.loops.dispatchEvents();
		this.database.clock().advance(Duration.ofMinutes(2));
		this.loops.heartbeat();
		assertThat(stalled()).singleElement().extracting(Issue::jobs).isEqualTo(2_100L);

		int rounds = 0;
		while (!stalled().isEmpty()) {
			long waiting = count("order", JobState.WAITING);
			this.loops.poll();
			assertThat(count("order", JobState.WAITING)).isLessThan(waiting);
			rounds++;
		}

		assertThat(rounds).isGreaterThan(1);
		assertThat(count("order", JobState.READY)).isEqualTo(2_100);
	}

	private void publish(int events) {
		IntStream.range(0, events).forEach((number) -> this.node.conductor().emit("published", "issue " + number));
	}

	private void releaseDependents(String type, int dependents) {
		UUID prerequisite = this.node.queue().enqueue("prepare", "x");
		enqueueAll(type, dependents, EnqueueOptions.defaults().queue(type).afterEnd(prerequisite));
		this.node.jobs().cancel(prerequisite, new Audit("ada", "Ticket 17"));
	}

	private void enqueueAll(String type, int jobs, EnqueueOptions options) {
		this.node.queue().enqueueAll(Collections.nCopies(jobs, new EnqueueRequest(type, "x", options)));
	}

	private int roundsUntilAnotherEventHasItsJob() {
		return roundsUntilAnotherReceipt(() -> this.node.conductor().emit("paid", "order"),
				() -> this.loops.step(EventDispatcher.class));
	}

	private int roundsUntilAnotherDependentIsReady() {
		return roundsUntilAnotherReceipt(() -> releaseDependents("receipt", 1), this.loops::poll);
	}

	private int roundsUntilAnotherReceipt(Runnable request, Runnable round) {
		long before = count("receipt", JobState.READY);
		this.database.clock().advance(Duration.ofSeconds(1));
		request.run();
		this.database.clock().advance(Duration.ofSeconds(1));
		for (int rounds = 1; rounds <= 100; rounds++) {
			round.run();
			if (count("receipt", JobState.READY) > before) {
				return rounds;
			}
		}
		throw new AssertionError("No receipt became ready");
	}

	private long count(String type, JobState state) {
		return this.node.jobs().stream(JobSearch.of(JobFilter.all().ofType(type).in(state))).count();
	}

	private List<Issue> stalled() {
		return this.node.jobs().issues().items().stream().filter((issue) -> issue.kind().equals("stalled")).toList();
	}

	private static HandlerDefinition doingNothing(String type) {
		return HandlerDefinition.of(type, String.class, (payload, job) -> null);
	}

}
