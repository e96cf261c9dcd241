package dev.workhorse.internal.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.HandlerInterrupts;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code stop}.
 */
class GracefulStopIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final AtomicInteger waiting = new AtomicInteger();

	private HandlerDefinition handler(String type, CountDownLatch end, AtomicInteger interrupted) {
		return HandlerDefinition.of(type, String.class, (payload, context) -> {
			if (!"block".equals(payload)) {
				return null;
			}
			try {
				this.waiting.incrementAndGet();
				end.await();
			}
			catch (InterruptedException ex) {
				interrupted.incrementAndGet();
			}
			return "ended";
		});
	}

	/**
	 * Start a node that has seen a job take no time.
	 */
	private Workhorse startThatClaimsAhead(String queue, HandlerDefinition handler) {
		this.nodes.freezeClock();
		Workhorse node = this.nodes.start((builder) -> builder.workOn(queue, 1).handler(handler));
		this.nodes.await(node.queue().enqueue(queue, "x", EnqueueOptions.defaults().queue(queue)), JobState.SUCCEEDED);
		return node;
	}

	@Test
	void handlersFinishWithinTheGraceWhileHeartbeatsGoOn() throws Exception {
		// seen elsewhere: kagkarlsson/db-scheduler#365
		CountDownLatch end = new CountDownLatch(1);
		AtomicInteger interrupted = new AtomicInteger();
		EnqueueOptions options = EnqueueOptions.defaults().queue("grace");
		Workhorse node = startThatClaimsAhead("grace", handler("grace", end, interrupted));
		List<UUID> jobs = new ArrayList<>();
		database.transaction().executeWithoutResult((status) -> {
			for (int i = 0; i < 21; i++) {
				jobs.add(node.queue().enqueue("grace", (i == 0) ? "block" : "x", options.priority((i == 0) ? 9 : 0)));
			}
		});
		UUID blocked = jobs.remove(0);
		Polling.await("jobs are claimed ahead")
			.until(() -> this.waiting.get() == 1
					&& Internals.of(node).workerStatus().inFlight().getOrDefault("grace", 0) > 5);
		CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> node.stop(Duration.ofHours(1)));
		for (UUID job : jobs) {
			assertThat(this.nodes.await(job, JobState.READY)).returns(0, JobDetails::attempt);
		}
		this.nodes.start((builder) -> builder.workOn("grace", 1).handler(handler("grace", end, interrupted)));
		for (UUID job : jobs) {
			assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt);
		}
		this.nodes.pass(Nodes.LONG_LEASE.multipliedBy(2));
		assertThat(this.nodes.job(blocked)).returns(JobState.RUNNING, JobDetails::state)
			.returns(1, JobDetails::attempt);
		// answers while it stops
		assertThat(Internals.of(node).isRunning()).isTrue();
		assertThat(Internals.of(node).workerStatus().working()).isFalse();
		assertThat(stop).isNotDone();
		end.countDown();
		stop.get(1, TimeUnit.MINUTES);
		assertThat(this.nodes.job(blocked)).returns(JobState.SUCCEEDED, JobDetails::state)
			.returns(1, JobDetails::attempt)
			.returns(List.of(), JobDetails::errors);
		assertThat(interrupted).hasValue(0);
	}

	@Test
	void poolWatchdogLearnsOfTheInterrupts() {
		Workhorse node = this.nodes.start((builder) -> builder.workOn("watched", 1)
			.handler(handler("watched", new CountDownLatch(1), new AtomicInteger())));
		node.queue().enqueue("watched", "block", EnqueueOptions.defaults().queue("watched"));
		Polling.await("the handler").until(() -> this.waiting.get() == 1);
		// so that the interrupts of earlier tests no longer count
		this.nodes.pass(Duration.ofMinutes(1));
		node.stop(Duration.ZERO);
		assertThat(HandlerInterrupts.SHARED.hasRecentInterrupt()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, 300 })
	void unfinishedJobsAreReleasedWithoutCostingAnAttempt(long graceMillis) {
		CountDownLatch end = new CountDownLatch(1);
		AtomicInteger interrupted = new AtomicInteger();
		Workhorse node = this.nodes
			.start((builder) -> builder.workOn("left", 2).handler(handler("left", end, interrupted)));
		List<UUID> jobs = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			jobs.add(node.queue().enqueue("left", "block", EnqueueOptions.defaults().queue("left")));
		}
		// a claimed job may not have begun yet
		Polling.await("both handlers wait").until(() -> this.waiting.get() == 2);
		node.stop(Duration.ofMillis(graceMillis));
		assertThat(interrupted).hasValue(2);
		for (UUID job : jobs) {
			JobDetails released = this.nodes.job(job);
			assertThat(released).returns(JobState.READY, JobDetails::state).returns(0, JobDetails::attempt);
			assertThat(released.errors()).extracting(JobDetails.AttemptError::kind).containsExactly("attempt-released");
		}
		assertThat(Internals.of(node).jobs().workers()).isEmpty();
		end.countDown();
		this.nodes.start((builder) -> builder.workOn("left", 2).handler(handler("left", end, interrupted)));
		for (UUID job : jobs) {
			assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt);
		}
	}

	@Test
	void workflowThatIsReleasedAfterASleepContinuesItsAttempt() {
		CountDownLatch end = new CountDownLatch(1);
		HandlerDefinition handler = HandlerDefinition.of("nap", String.class, (payload, context) -> {
			context.sleep("nap", Duration.ofHours(1));
			this.waiting.incrementAndGet();
			end.await();
			return null;
		});
		Workhorse node = this.nodes.start((builder) -> builder.workOn("nap", 1).handler(handler));
		UUID job = node.queue().enqueue("nap", "x", EnqueueOptions.defaults().queue("nap"));
		this.nodes.await(job, JobState.WAITING);
		node.jobs().runNow(job, new Audit("ada", "no need to wait"));
		Polling.await("the handler continues").until(() -> this.waiting.get() == 1);
		node.stop(Duration.ZERO);
		end.countDown();
		this.nodes.start((builder) -> builder.workOn("nap", 1).handler(handler));
		assertThat(this.nodes.await(job, JobState.SUCCEEDED).attempt()).isOne();
	}

	@Test
	void releasedJobKeepsItsPlaceInTheQueue() {
		CountDownLatch end = new CountDownLatch(1);
		Workhorse node = this.nodes
			.start((builder) -> builder.workOn("place", 1).handler(handler("place", end, new AtomicInteger())));
		UUID first = node.queue().enqueue("place", "block", EnqueueOptions.defaults().queue("place"));
		Instant due = this.nodes.await(first, JobState.RUNNING).runAt();
		node.stop(Duration.ZERO);
		assertThat(this.nodes.job(first)).returns(JobState.READY, JobDetails::state).returns(due, JobDetails::runAt);
		end.countDown();
		this.nodes.start((builder) -> builder.workOn("place", 1).handler(handler("place", end, new AtomicInteger())));
		this.nodes.await(first, JobState.SUCCEEDED);
	}

	@Test
	void poolMayBeClosedAfterwards() {
		// seen elsewhere: jobrunr/jobrunr#1528; spring-batch#5312; dolphinscheduler#1506
		CountDownLatch end = new CountDownLatch(1);
		HikariDataSource pool = database.database().newDataSource((config) -> config.setMaximumPoolSize(8));
		try (Logs logs = new Logs()) {
			Workhorse node = Workhorse.builder(pool)
				.lease(Nodes.LONG_LEASE)
				.pollInterval(Duration.ofMillis(10))
				.workOn("closed", 4)
				.handler(handler("closed", end, new AtomicInteger()))
				.build();
			Set<Thread> others = Thread.getAllStackTraces().keySet();
			node.start();
			UUID blocked = node.queue().enqueue("closed", "block", EnqueueOptions.defaults().queue("closed"));
			this.nodes.await(blocked, JobState.RUNNING);
			for (int i = 0; i < 200; i++) {
				node.queue().enqueue("closed", "x", EnqueueOptions.defaults().queue("closed"));
			}
			node.stop(Duration.ofMillis(100));
			pool.close();
			Polling.await("the end of the node's threads")
				.untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
					.filteredOn((thread) -> !others.contains(thread))
					.noneMatch((thread) -> thread.getName().startsWith("workhorse-")));
			assertThat(logs.warnings()).singleElement().asString().startsWith("Releasing 1 jobs");
			assertThat(this.nodes.job(blocked)).returns(JobState.READY, JobDetails::state);
			end.countDown();
			this.nodes
				.start((builder) -> builder.workOn("closed", 4).handler(handler("closed", end, new AtomicInteger())));
			this.nodes.await(blocked, JobState.SUCCEEDED);
			Polling.await("the rest").until(() -> database.count("job_run") == 0);
		}
	}

	@Test
	@Tag(Kind.PROCESS)
	void stopEndsInTimeWithoutADatabase() {
		Outage outage = new Outage(database.dataSource());
		CountDownLatch end = new CountDownLatch(1);
		Workhorse node = this.nodes.start((builder) -> builder.workOn("down", 2)
			.workerDataSource(outage)
			.handler(handler("down", end, new AtomicInteger())));
		UUID job = node.queue().enqueue("down", "block", EnqueueOptions.defaults().queue("down"));
		this.nodes.await(job, JobState.RUNNING);
		outage.beginHanging();
		// the database stays away until the node has stopped
		Waits.STOP.skipDuring(() -> node.stop(Duration.ofMillis(500)));
		end.countDown();
		this.nodes.start((builder) -> builder.workOn("down", 2).handler(handler("down", end, new AtomicInteger())));
		this.nodes.pass(Nodes.LONG_LEASE);
		assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(2, JobDetails::attempt);
	}

	@Test
	@Tag(Kind.PROCESS)
	void nodeThatStopsWithoutItsDatabaseSaysSoInALineEach() {
		Outage outage = new Outage(database.dataSource());
		CountDownLatch end = new CountDownLatch(1);
		Workhorse node = this.nodes.start((builder) -> builder.workOn("gone", 2)
			.workerDataSource(outage)
			.maintenanceInterval(Duration.ofMillis(50))
			.handler(handler("gone", end, new AtomicInteger())));
		UUID job = node.queue().enqueue("gone", "block", EnqueueOptions.defaults().queue("gone"));
		Polling.await("the handler").until(() -> this.waiting.get() == 1);
		try (Logs logs = new Logs()) {
			outage.begin();
			Polling.await("noticed").until(() -> !Internals.of(node).workerStatus().working());
			Polling.await("a failed clean-up").until(() -> !logs.containing("Maintenance failed").isEmpty());
			CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> node.stop(Duration.ZERO));
			Polling.await("the release").until(() -> !logs.containing("Releasing 1 jobs").isEmpty());
			Polling.await("its failure").until(() -> !logs.containing("Result-recorder failed").isEmpty());
			this.nodes.advance(Waits.WAIT_FOR_RESULTS);
			stop.join();
			assertThat(logs.traces()).isEmpty();
			assertThat(logs.containing("Maintenance failed")).hasSize(1);
			assertThat(logs.containing("cut off")).hasSizeGreaterThan(2);
			assertThat(logs.containing("Could not store the results of 1 attempts")).hasSize(1);
			assertThat(logs.containing("next attempt in")).as("of an attempt that is given back").isEmpty();
		}
		end.countDown();
		this.nodes.start((builder) -> builder.workOn("gone", 2).handler(handler("gone", end, new AtomicInteger())));
		this.nodes.pass(Nodes.LONG_LEASE);
		this.nodes.await(job, JobState.SUCCEEDED);
	}

	@Test
	void attemptThatWaitsTooLongForAThreadIsReleased() {
		CountDownLatch end = new CountDownLatch(1);
		EnqueueOptions options = EnqueueOptions.defaults().queue("wait");
		Workhorse node = startThatClaimsAhead("wait", handler("wait", end, new AtomicInteger()));
		List<UUID> jobs = new ArrayList<>();
		database.transaction().executeWithoutResult((status) -> {
			for (int i = 0; i < 11; i++) {
				jobs.add(node.queue().enqueue("wait", (i == 0) ? "block" : "x", options.priority((i == 0) ? 9 : 0)));
			}
		});
		Polling.await("jobs are claimed ahead")
			.until(() -> Internals.of(node).workerStatus().inFlight().getOrDefault("wait", 0) > 5);
		this.nodes.start((builder) -> builder.workOn("wait", 1).handler(handler("wait", end, new AtomicInteger())));
		this.nodes.advance(Duration.ofSeconds(1));
		Polling.await("their release").until(() -> Internals.of(node).workerStatus().inFlight().get("wait") == 1);
		// polls find the jobs that the other node was not told of
		NodeClock.thaw();
		UUID blocked = jobs.remove(0);
		for (UUID job : jobs) {
			assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt);
		}
		end.countDown();
		this.nodes.await(blocked, JobState.SUCCEEDED);
	}

}
