package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.recording.OwnedAttempts;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs that wait in a node for a free slot while something happens to them.
 */
@Tag(Kind.EXHAUSTIVE)
class ClaimedAheadIntegrationTests {

	/**
	 * A lease whose first heartbeat after the start comes later than a test is patient.
	 */
	private static final Duration NO_HEARTBEAT = Duration.ofMinutes(30);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final StatementCounter counter = StatementCounter.on(database.dataSource());

	private final CountDownLatch end = new CountDownLatch(1);

	private final List<Object> ran = new CopyOnWriteArrayList<>();

	@AfterEach
	void stopNodes() {
		this.end.countDown();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void supersededExecutionIsNotStarted(boolean sameNode) {
		String queue = "superseded-" + sameNode;
		Workhorse node = start(queue, (sameNode) ? NO_HEARTBEAT : Nodes.LONG_LEASE);
		UUID old = claimedAhead(node, queue);
		try (Logs logs = new Logs()) {
			Workhorse caller = (sameNode) ? node : database.builder().build();
			UUID current = caller.conductor().invoke("work", "new", InvokeOptions.dedupeKey("k").queue(queue));
			if (!sameNode) {
				Polling.await("a heartbeat").until(() -> !logs.containing("Superseded").isEmpty());
			}
			this.end.countDown();
			this.nodes.await(Objects.requireNonNull(current), JobState.SUCCEEDED);
		}
		assertThat(this.nodes.job(old).state()).isEqualTo(JobState.FAILED);
		assertThat(this.ran).contains("new").doesNotContain("old");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void cancelledJobEndsWithoutBeingStarted(boolean sameNode) {
		String queue = "cancelled-" + sameNode;
		Workhorse node = start(queue, (sameNode) ? NO_HEARTBEAT : Nodes.LONG_LEASE);
		UUID job = claimedAhead(node, queue);
		Jobs jobs = ((sameNode) ? node : database.builder().build()).jobs();
		jobs.cancel(job, new Audit("ada", "a mistake"));
		assertThat(this.nodes.await(job, JobState.CANCELLED)).returns(0, JobDetails::attempt);
		this.end.countDown();
		Polling.await("all ended").until(() -> database.count("job_run") == 0);
		assertThat(this.ran).doesNotContain("old");
	}

	@Test
	void jobThatGetsAnotherPriorityIsGivenBackWithoutAHeartbeat() {
		Workhorse node = start("reprioritized", NO_HEARTBEAT);
		UUID job = claimedAhead(node, "reprioritized");
		assertThat(node.jobs().changePriority(job, 5, new Audit("ada", "urgent"))).isTrue();
		assertThat(this.nodes.await(job, JobState.READY)).returns(0, JobDetails::attempt);
		this.end.countDown();
		assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt);
	}

	@Test
	void jobOfAPausedQueueIsGivenBackByTheNextHeartbeat() {
		Workhorse node = start("paused", Duration.ofSeconds(12));
		UUID job = claimedAhead(node, "paused");
		node.jobs().pause("paused", new Audit("ada", "provider is down"));
		long beats = heartbeats();
		assertThat(beats).isPositive();
		assertThat(this.nodes.await(job, JobState.READY)).returns(0, JobDetails::attempt);
		assertThat(heartbeats()).isLessThanOrEqualTo(beats + 1);
		this.end.countDown();
		Polling.await("the running one ended").until(() -> this.ran.contains("block"));
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.READY);
		node.jobs().resume("paused");
		assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt);
	}

	@Test
	void requestAboutAJobWhoseClaimIsStillOnTheWayIsNotMissed() {
		UUID job = database.queue().enqueue("work", "x", EnqueueOptions.defaults().queue("on-the-way"));
		HandlerDefinition definition = HandlerDefinition.of("work", String.class, (payload, context) -> null);
		Attempt attempt = Attempts.claim(database, "on-the-way", definition).get(0);
		OwnedAttempts owned = Attempts.owned();
		owned.applyStopRequest(job, Attempt::release);
		owned.add(List.of(attempt));
		assertThat(attempt.stage().begin()).isFalse();
		database.jobs().cancel(job, new Audit("ada", "done"));
		start("on-the-way", Nodes.LONG_LEASE);
		this.nodes.pass(Nodes.LONG_LEASE);
		this.nodes.await(job, JobState.CANCELLED);
	}

	/** A node with one slot that has seen a job take no time. */
	private Workhorse start(String queue, Duration lease) {
		this.nodes.freezeClock();
		Workhorse node = this.nodes.start((builder) -> builder.workOn(queue, 1)
			.lease(lease)
			.workerDataSource(this.counter.dataSource())
			.handler(HandlerDefinition.of("work", String.class, (payload, context) -> {
				if ("block".equals(payload)) {
					this.end.await();
				}
				return this.ran.add(payload);
			})));
		this.nodes.await(node.queue().enqueue("work", "x", EnqueueOptions.defaults().queue(queue)), JobState.SUCCEEDED);
		return node;
	}

	private long heartbeats() {
		return this.counter.sql().stream().filter((sql) -> sql.contains("insert into workhorse.worker ")).count();
	}

	/**
	 * The execution that owns the key, claimed by the node behind a job that blocks its
	 * slot.
	 */
	private UUID claimedAhead(Workhorse node, String queue) {
		UUID job = database.transaction().execute((status) -> {
			node.queue().enqueue("work", "block", EnqueueOptions.defaults().queue(queue).priority(9));
			return node.conductor().invoke("work", "old", InvokeOptions.dedupeKey("k").queue(queue));
		});
		return this.nodes.await(Objects.requireNonNull(job), JobState.RUNNING).id();
	}

}
