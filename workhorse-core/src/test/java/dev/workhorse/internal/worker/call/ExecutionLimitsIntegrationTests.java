package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Execution timeouts and deadlines.
 */
class ExecutionLimitsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Duration TIMEOUT = Duration.ofHours(1);

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final Semaphore goOn = new Semaphore(0);

	@Test
	void handlerThatTakesTooLongIsInterruptedAndItsAttemptFailsOnce() {
		try (Logs logs = new Logs()) {
			UUID job = runTooLong();
			// the exception that the interrupt causes is not a second failure
			assertThat(logs.containing("Failed, next attempt in")).hasSize(1);
			Polling.await("returned")
				.until(() -> logs.containing("result discarded: attempt 1 of job " + job).size() == 1);
		}
	}

	@Test
	void timeoutOfTheHandlerAppliesToJobsWithoutOne() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("limited", String.class, (payload, context) -> {
			this.goOn.acquire();
			return "in time";
		}).executionTimeout(TIMEOUT).maxAttempts(1)));
		UUID job = database.queue().enqueue("limited", "x");
		UUID own = database.queue()
			.enqueue("limited", "x", EnqueueOptions.defaults().executionTimeout(TIMEOUT.multipliedBy(2)));
		Polling.await("both handlers").until(() -> this.goOn.getQueueLength() == 2);
		this.nodes.advance(TIMEOUT);
		assertThat(this.nodes.await(job, JobState.FAILED).errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).contains("did not return within PT1H"));
		this.goOn.release(2);
		this.nodes.await(own, JobState.SUCCEEDED);
	}

	private void timeOut() {
		Polling.await("the handler").until(this.goOn::hasQueuedThreads);
		this.nodes.advance(TIMEOUT);
	}

	private UUID runTooLong() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("slow", String.class, (payload, context) -> {
			if (context.attempt() == 1) {
				this.goOn.acquire();
			}
			return "second";
		})));
		UUID job = database.queue().enqueue("slow", "x", options());
		timeOut();
		JobDetails done = this.nodes.await(job, JobState.SUCCEEDED);
		assertThat(done.attempt()).isEqualTo(2);
		assertThat(done.errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).contains("did not return within PT1H"));
		return job;
	}

	@Test
	void lateResultOfAHandlerThatIgnoresInterruptsIsRefusedAndItsThreadStaysTaken() {
		List<String> told = new CopyOnWriteArrayList<>();
		try (Logs logs = new Logs()) {
			Workhorse node = this.nodes.start((builder) -> builder.listener(listener(told))
				.handler(HandlerDefinition.of("stubborn", String.class, (payload, context) -> {
					if (context.attempt() == 1) {
						this.goOn.acquireUninterruptibly();
					}
					return "attempt " + context.attempt();
				})));
			UUID job = database.queue().enqueue("stubborn", "x", options());
			timeOut();
			JobDetails done = this.nodes.await(job, JobState.SUCCEEDED);
			assertThat(done.result()).isEqualTo("\"attempt 2\"");
			Polling.await("only the late handler")
				.until(() -> Internals.of(node).workerStatus().inFlight().get("default") == 1);
			assertThat(told).containsExactly("timeout of stubborn in default");
			this.nodes.advance(Duration.ofSeconds(1));
			Polling.await("said so").until(() -> logs.containing("keeps its slot in queue 'default'").size() == 1);
			assertThat(logs.contexts("attempt 1 of job " + job)).hasSizeGreaterThan(1)
				.allSatisfy((context) -> assertThat(context).containsEntry("workhorse.job", job.toString()));
			this.goOn.release();
			Polling.await("the thread is free")
				.until(() -> Internals.of(node).workerStatus().inFlight().get("default") == 0);
			assertThat(this.nodes.job(job).result()).isEqualTo("\"attempt 2\"");
			assertThat(told).containsExactly("timeout of stubborn in default", "late return of stubborn in default");
			assertThat(logs.containing("freed its slot; result discarded: attempt 1 of job " + job)).hasSize(1);
		}
	}

	private static WorkhorseListener listener(List<String> told) {
		return new WorkhorseListener() {

			@Override
			public void onTimeout(UUID jobId, String queue, String type) {
				told.add("timeout of %s in %s".formatted(type, queue));
			}

			@Override
			public void onLateReturn(UUID jobId, String queue, String type, Duration late) {
				assertThat(late).isPositive();
				told.add("late return of %s in %s".formatted(type, queue));
			}

		};
	}

	@Test
	void handlerThatReturnsInTimeIsLeftAlone() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("quick", String.class, (payload, context) -> {
			// past the timeout of the job before
			this.nodes.advance(Duration.ofMinutes(40));
			return Thread.currentThread().isInterrupted();
		})));
		for (int i = 0; i < 20; i++) {
			UUID job = database.queue().enqueue("quick", "x", EnqueueOptions.defaults().executionTimeout(TIMEOUT));
			assertThat(this.nodes.await(job, JobState.SUCCEEDED).result()).isEqualTo("false");
		}
	}

	@Test
	void jobPastItsDeadlineFailsWithoutRunning() {
		AtomicInteger runs = new AtomicInteger();
		UUID late = database.queue()
			.enqueue("late", "x", EnqueueOptions.defaults().deadline(Instant.now().minusSeconds(1)));
		UUID inTime = database.queue()
			.enqueue("late", "x", EnqueueOptions.defaults().deadline(Instant.now().plusSeconds(3_600)));
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("late", String.class,
				(payload, context) -> context.deadline() + " " + runs.incrementAndGet())));
		JobDetails failed = this.nodes.await(late, JobState.FAILED);
		assertThat(failed.attempt()).isZero();
		assertThat(failed.errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).startsWith("The deadline"));
		this.nodes.await(inTime, JobState.SUCCEEDED);
		assertThat(runs).hasValue(1);
	}

	@Test
	void attemptThatWouldBeAfterTheDeadlineIsNotWaitedFor() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("retried", String.class, (payload, context) -> {
			throw new IllegalStateException("attempt " + context.attempt());
		})));
		UUID job = database.queue()
			.enqueue("retried", "x",
					EnqueueOptions.defaults()
						.deadline(Instant.now().plusSeconds(60))
						.retryPolicy(RetryPolicy.fixed(Duration.ofMinutes(2))));
		JobDetails failed = this.nodes.await(job, JobState.FAILED);
		assertThat(failed.attempt()).isOne();
		assertThat(failed.errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).isEqualTo("attempt 1"));
	}

	private static EnqueueOptions options() {
		return EnqueueOptions.defaults()
			.executionTimeout(TIMEOUT)
			.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(50)));
	}

}
