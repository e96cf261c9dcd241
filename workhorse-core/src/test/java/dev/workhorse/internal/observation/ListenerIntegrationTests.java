package dev.workhorse.internal.observation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what listeners are told, and when.
 */
class ListenerIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void listenersAreToldAfterTheCommit() {
		List<String> told = new CopyOnWriteArrayList<>();
		CountDownLatch enqueued = new CountDownLatch(1);
		Workhorse node = this.nodes.start((builder) -> builder.listener(new WorkhorseListener() {

			@Override
			public void onClaim(String queue, int jobs) {
				told.add("claim " + queue + " " + jobs + " running " + count("job_run where state = 'running'"));
			}

			@Override
			public void onAttemptEnd(AttemptEnded ended) {
				told.add(
						"end " + ended.attempt() + " " + ended.outcome().label() + " outcomes " + count("job_outcome"));
			}

		}).handler(HandlerDefinition.of("told", String.class, (payload, context) -> {
			enqueued.await();
			if (context.attempt() == 1) {
				throw new IllegalStateException("again");
			}
			return null;
		})));
		UUID job = node.queue()
			.enqueue("told", "x", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofHours(1))));
		enqueued.countDown();
		// The next claim is on another thread, and must not overtake the news of the end.
		Polling.await("the first end").until(() -> told.size() == 2);
		database.clock().advance(Duration.ofHours(1));
		this.nodes.await(job, JobState.SUCCEEDED);
		Polling.await("told").until(() -> told.size() == 4);
		assertThat(told).containsExactly("claim default 1 running 1", "end 1 retried outcomes 0",
				"claim default 1 running 1", "end 2 succeeded outcomes 1");
	}

	@Test
	void listenersAreToldHowLongAJobWaitedAndHowManyEndsWereStoredAtOnce() {
		List<WorkhorseListener.AttemptStarted> started = new CopyOnWriteArrayList<>();
		List<Integer> stored = new CopyOnWriteArrayList<>();
		List<UUID> jobs = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			jobs.add(database.queue().enqueue("waits", "x"));
		}
		database.jdbc().update("update workhorse.job_run set run_at = run_at - interval '1 hour' where type = 'waits'");
		this.nodes.start((builder) -> builder.listener(new WorkhorseListener() {

			@Override
			public void onAttemptStart(AttemptStarted attempt) {
				started.add(attempt);
			}

			@Override
			public void onResultsRecorded(int attempts) {
				stored.add(attempts);
			}

		}).handler(HandlerDefinition.of("waits", String.class, (payload, context) -> null)));
		Polling.await("stored").until(() -> stored.stream().mapToInt(Integer::intValue).sum() == 5);
		assertThat(started).extracting(WorkhorseListener.AttemptStarted::jobId)
			.containsExactlyInAnyOrderElementsOf(jobs);
		assertThat(started).allSatisfy((attempt) -> {
			assertThat(attempt.type()).isEqualTo("waits");
			assertThat(attempt.queue()).isEqualTo("default");
			assertThat(attempt.attempt()).isEqualTo(1);
			assertThat(attempt.waited()).isBetween(Duration.ofHours(1), Duration.ofHours(2));
		});
	}

	@Test
	void listenerThatThrowsAnythingHurtsNobody() {
		Failing failing = new Failing();
		Workhorse node = this.nodes.start((builder) -> builder.listener(failing)
			.handler(HandlerDefinition.of("robust", String.class, (payload, context) -> null)));
		List<UUID> jobs = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			jobs.add(node.queue().enqueue("robust", "x"));
			jobs.add(database.transaction().execute((status) -> node.queue().enqueue("robust", "x")));
		}
		jobs.forEach((job) -> this.nodes.await(job, JobState.SUCCEEDED));
		assertThat(failing.told.get()).isGreaterThan(2 * jobs.size());
	}

	@Test
	void listenersAreToldWhatWasCleanedUp() {
		List<String> told = new CopyOnWriteArrayList<>();
		UUID cancelled = database.queue().enqueue("over", "x");
		Workhorse node = this.nodes.start((builder) -> builder.workerEnabled(false)
			.retention(Duration.ZERO, Duration.ZERO, Duration.ZERO)
			.maintenanceInterval(Duration.ofMillis(50))
			.listener(new WorkhorseListener() {

				@Override
				public void onMaintenance(long keys, long jobs) {
					told.add(keys + " keys, " + jobs + " jobs");
				}

			}));
		node.jobs().cancel(cancelled, new Audit("ada", "over"));
		Polling.await("told").until(() -> told.contains("0 keys, 1 jobs"));
	}

	private static long count(String from) {
		return database.count(from);
	}

	/**
	 * Throws an unchecked exception, a checked one, an error and one of the JVM's, in
	 * turn.
	 */
	private static final class Failing implements WorkhorseListener {

		private final AtomicInteger told = new AtomicInteger();

		@Override
		public void onEnqueue(EnqueueDecided decided) {
			fail();
		}

		@Override
		public void onClaim(String queue, int jobs) {
			fail();
		}

		@Override
		public void onAttemptStart(AttemptStarted started) {
			fail();
		}

		@Override
		public void onResultsRecorded(int attempts) {
			fail();
		}

		@Override
		public void onAttemptEnd(AttemptEnded ended) {
			fail();
		}

		private void fail() {
			Throwable[] failures = { new IllegalStateException("expected"), new IOException("expected"),
					new AssertionError("expected"), new OutOfMemoryError("expected") };
			throwAny(failures[this.told.getAndIncrement() % failures.length]);
		}

		@SuppressWarnings("unchecked")
		private static <T extends Throwable> void throwAny(Throwable failure) throws T {
			throw (T) failure;
		}

	}

}
