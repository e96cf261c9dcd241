package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Outage;
import dev.workhorse.internal.worker.Work;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for attempts that lose their lease while they run.
 */
class LeaseFenceIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void staleResultIsRefusedAfterTakeover() {
		// seen elsewhere: jobrunr/jobrunr#811, #1118, #1283, #763
		Outage outage = new Outage(database.dataSource());
		AtomicBoolean begun = new AtomicBoolean();
		CountDownLatch stale = new CountDownLatch(1);
		List<UUID> lost = new CopyOnWriteArrayList<>();
		List<Boolean> known = new CopyOnWriteArrayList<>();
		try (Logs logs = new Logs()) {
			Workhorse cut = this.nodes
				.start((node) -> node.workOn("cut", 2).workerDataSource(outage).listener(new WorkhorseListener() {

					@Override
					public void onLeaseLost(UUID jobId, String queue, String type) {
						lost.add(jobId);
					}

				}).handler(HandlerDefinition.of("cut", String.class, (payload, context) -> {
					begun.set(true);
					stale.await();
					known.add(context.isLeaseLost());
					return "stale";
				})));
			UUID job = cut.queue().enqueue("cut", "x", EnqueueOptions.defaults().queue("cut"));
			Polling.await("the handler").until(begun::get);
			outage.begin();
			Loops.of(cut).heartbeat();
			Workhorse live = this.nodes.start((node) -> node.workOn("cut", 2)
				.handler(HandlerDefinition.of("cut", String.class, (payload, context) -> "live")));
			Loops.pass(Nodes.LONG_LEASE, database.clock(), List.of(Loops.of(live)));
			JobDetails taken = this.nodes.await(job, JobState.SUCCEEDED);
			outage.end();
			Polling.await("lease lost").until(() -> lost.contains(job));
			stale.countDown();
			Polling.await("handler returned").until(() -> known.equals(List.of(true)));
			UUID next = cut.queue().enqueue("cut", "y", EnqueueOptions.defaults().queue("cut"));
			this.nodes.await(next, JobState.SUCCEEDED);
			assertThat(this.nodes.job(job)).isEqualTo(taken)
				.returns("\"live\"", JobDetails::result)
				.returns(2, JobDetails::attempt);
			assertThat(taken.errors()).singleElement().returns("lease-expired", JobDetails.AttemptError::kind);
			assertThat(lost).containsExactly(job);
			assertThat(logs.containing("Lease lost")).singleElement()
				.asString()
				.startsWith("INFO")
				.contains(job.toString());
			Polling.await("healthy again").until(() -> Internals.of(cut).workerStatus().working());
		}
	}

	@Test
	void staleAndLiveAttemptInOneProcessAreToldApart() {
		// an operator queues the job again while it runs; seen elsewhere:
		// HangfireIO/Hangfire#2380
		CountDownLatch first = new CountDownLatch(1);
		CountDownLatch second = new CountDownLatch(1);
		Workhorse node = this.nodes.start((builder) -> builder.workOn("twice", 2)
			.handler(HandlerDefinition.of("twice", String.class, (payload, context) -> {
				((context.attempt() == 1) ? first : second).await();
				return "attempt " + context.attempt();
			})));
		UUID job = node.queue().enqueue("twice", "x", EnqueueOptions.defaults().queue("twice"));
		this.nodes.await(job, JobState.RUNNING);
		requeue(job);
		Polling.await("second attempt").until(() -> this.nodes.job(job).attempt() == 2);
		first.countDown();
		Polling.await("first attempt is out of hand")
			.until(() -> Internals.of(node).workerStatus().inFlight().get("twice") == 1);
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.RUNNING);
		second.countDown();
		assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns("\"attempt 2\"", JobDetails::result);
	}

	@Test
	void staleFailureAndRetryAreRefusedToo() {
		CountDownLatch first = new CountDownLatch(1);
		CountDownLatch second = new CountDownLatch(1);
		Workhorse node = this.nodes.start((builder) -> builder.workOn("fail", 2)
			.handler(HandlerDefinition.of("fail", String.class, (payload, context) -> {
				((context.attempt() == 1) ? first : second).await();
				if (context.attempt() == 1) {
					throw new IllegalStateException("stale");
				}
				return null;
			})));
		UUID job = node.queue().enqueue("fail", "x", EnqueueOptions.defaults().queue("fail"));
		this.nodes.await(job, JobState.RUNNING);
		requeue(job);
		Polling.await("second attempt").until(() -> this.nodes.job(job).attempt() == 2);
		first.countDown();
		Polling.await("first attempt is out of hand")
			.until(() -> Internals.of(node).workerStatus().inFlight().get("fail") == 1);
		assertThat(this.nodes.job(job)).returns(JobState.RUNNING, JobDetails::state)
			.returns(List.of(), JobDetails::errors);
		second.countDown();
		this.nodes.await(job, JobState.SUCCEEDED);
	}

	@Test
	void recoveryAndRequeueMakeOneQueueEntry() {
		// seen elsewhere: HangfireIO/Hangfire#2380
		UUID job = database.queue().enqueue("gone", "x", EnqueueOptions.defaults().queue("gone"));
		database.jdbc()
			.update("""
					update workhorse.job_run
					set state = 'running', attempt = 1, fence = 1, worker = gen_random_uuid(),
					    started_at = workhorse.clock() - interval '1 minute', lease_until = workhorse.clock() - interval '1 s'
					where job_id = ?
					""",
					job);
		PostgresLeases leases = new PostgresLeases(Attempts.jdbc(database), Nodes.LEASE);
		Race.of(4)
			.run((thread) -> (thread % 2 == 0) ? requeue(job) : leases.recover(List.of(new Lease(job, 1))).size());
		assertThat(this.nodes.job(job)).returns(JobState.READY, JobDetails::state).returns(1, JobDetails::attempt);
		AtomicInteger runs = new AtomicInteger();
		for (int i = 0; i < 2; i++) {
			this.nodes.start((node) -> node.workOn("gone", 2)
				.handler(HandlerDefinition.of("gone", String.class, (payload, context) -> runs.incrementAndGet())));
		}
		assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(2, JobDetails::attempt);
		this.nodes.pollAndClaim();
		assertThat(database.count("job_run where queue = 'gone'")).isZero();
		assertThat(runs).hasValue(1);
	}

	@Test
	void healthyHeartbeatKeepsALongHandlersLease() {
		// seen elsewhere: HangfireIO/Hangfire#1960, #1197; celery/celery#5306
		AtomicInteger runs = new AtomicInteger();
		Semaphore end = new Semaphore(0);
		for (int i = 0; i < 2; i++) {
			this.nodes.start((node) -> node.workOn("long", 1)
				.handler(HandlerDefinition.of("long", String.class, (payload, context) -> {
					end.acquire();
					return runs.incrementAndGet();
				})));
		}
		UUID job = database.queue().enqueue("long", "x", EnqueueOptions.defaults().queue("long"));
		Polling.await("the handler").until(end::hasQueuedThreads);
		this.nodes.pass(Nodes.LONG_LEASE.multipliedBy(3));
		end.release(2);
		assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt)
			.returns(List.of(), JobDetails::errors);
		assertThat(runs).hasValue(1);
	}

	@Test
	@Tag(Kind.PROCESS)
	void manyShortJobsRaceTheHeartbeatWithoutAWarning() {
		// seen elsewhere: kagkarlsson/db-scheduler#654
		List<UUID> lost = new CopyOnWriteArrayList<>();
		try (Logs logs = new Logs()) {
			Workhorse node = this.nodes.start((builder) -> builder.workOn("short", 4)
				.lease(Duration.ofMillis(300))
				.listener(new WorkhorseListener() {

					@Override
					public void onLeaseLost(UUID jobId, String queue, String type) {
						lost.add(jobId);
					}

				})
				.handler(HandlerDefinition.of("short", Integer.class, (payload, context) -> {
					Work.simulate(Duration.ofMillis(1));
					return null;
				})));
			Queue queue = node.queue();
			database.transaction().executeWithoutResult((status) -> {
				for (int i = 0; i < 3_000; i++) {
					queue.enqueue("short", i, EnqueueOptions.defaults().queue("short"));
				}
			});
			Polling.await("all run").until(() -> node.jobs().countLive().isEmpty());
			assertThat(logs.warnings()).isEmpty();
			assertThat(logs.containing("Lease lost")).hasSameSizeAs(lost);
			assertThat(lost).allSatisfy((job) -> assertThat(this.nodes.job(job).attempt()).isGreaterThan(1));
		}
	}

	private static int requeue(UUID job) {
		return database.jdbc().update("""
				update workhorse.job_run
				set state = 'ready', fence = fence + 1, worker = null, started_at = null, lease_until = null
				where job_id = ?
				  and state = 'running'
				""", job);
	}

}
