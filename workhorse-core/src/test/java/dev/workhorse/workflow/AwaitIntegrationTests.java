package dev.workhorse.workflow;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for waiting for results. The caller has no worker, so only polling informs it.
 */
class AwaitIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit AUDIT = new Audit("operator", "not needed");

	private static final InvokeOptions DRAFT = InvokeOptions.dedupeKey("draft");

	private static final Duration HOUR = Duration.ofHours(1);

	private final Workhorse worker = database.builder()
		.manual()
		.maxAttempts(2)
		.handler(HandlerDefinition.of("divide", Integer.class, (divisor, job) -> new Quotient(60 / divisor)))
		.handler(HandlerDefinition.of("review", String.class, this::review))
		.build();

	private final Workhorse caller = database.builder().workerEnabled(false).build();

	private final Workflows workflows = this.caller.workflows();

	@BeforeEach
	void start() {
		this.worker.start();
	}

	@AfterEach
	void stop() {
		this.worker.stop(Duration.ZERO);
		this.caller.stop(Duration.ZERO);
	}

	@Test
	void repeatedRequestGetsTheFirstResult() {
		EnqueueOptions keyed = EnqueueOptions.idempotencyKey("request");
		UUID job = this.caller.queue().enqueue("divide", 4, keyed);
		CompletableFuture<Quotient> first = awaitAsync(job);
		assertStillRunning(job);
		this.worker.run(job);
		assertThat(first).succeedsWithin(Polling.TIMEOUT).isEqualTo(new Quotient(15));
		assertThat(this.workflows.await(this.caller.queue().enqueue("divide", 4, keyed), Quotient.class,
				Duration.ofMillis(1)))
			.isEqualTo(new Quotient(15));
		assertThat(this.workflows.await(job, Void.class, HOUR)).isNull();
	}

	@Test
	void onlyTheLastFailedAttemptEndsTheWait() {
		UUID job = enqueue(0);
		CompletableFuture<Quotient> result = awaitAsync(job);
		this.worker.run(job);
		assertStillRunning(job);
		this.worker.jobs().runNow(job, AUDIT);
		this.worker.run(job);
		assertThat(failure(result)).isInstanceOfSatisfying(JobNotSucceededException.class, (ex) -> {
			assertThat(ex.state()).isEqualTo(JobState.FAILED);
			assertThat(ex.errorType()).isEqualTo(ArithmeticException.class.getName());
		});
	}

	@Test
	void jobThatIsCancelledOrRemovedBeforeOrDuringTheWaitThrows() {
		UUID cancelled = enqueue(1);
		UUID purged = enqueue(1);
		CompletableFuture<Quotient> first = awaitAsync(cancelled);
		CompletableFuture<Quotient> second = awaitAsync(purged);
		this.worker.jobs().cancel(cancelled, AUDIT);
		this.worker.jobs().purge("default", AUDIT);
		assertThat(failure(first)).hasMessageContaining("was cancelled: not needed");
		assertThat(failure(second)).hasMessageContaining("does not exist");
		assertThatExceptionOfType(JobNotSucceededException.class)
			.isThrownBy(() -> this.workflows.await(purged, Quotient.class, HOUR))
			.returns(null, JobNotSucceededException::state);
	}

	@Test
	void waitFollowsASupersededJobWhoseSignalsStayBehind() {
		UUID old = this.caller.conductor().invoke("review", "old", DRAFT);
		CompletableFuture<String> result = this.workflows.awaitAsync(old, String.class, HOUR);
		this.workflows.signal(old, "review", " rejected");
		this.worker.run(old);
		UUID newer = this.caller.conductor().invoke("review", "new", DRAFT);
		assertThat(newer).isNotEqualTo(old);
		this.workflows.signal(newer, "review", " approved");
		this.worker.run(newer);
		assertThat(result).succeedsWithin(Polling.TIMEOUT).isEqualTo("new approved");
		assertThat(this.workflows.await(old, String.class, Duration.ofMillis(1))).isEqualTo("new approved");
	}

	@Test
	void blockedStageDoesNotDelayOtherCallers() {
		UUID first = enqueue(1);
		UUID second = enqueue(2);
		CompletableFuture<Quotient> chained = awaitAsync(first).thenApply((ignored) -> {
			CompletableFuture<Quotient> next = awaitAsync(second);
			this.worker.run(second);
			return next.join();
		});
		this.worker.run(first);
		assertThat(chained).succeedsWithin(Polling.TIMEOUT).isEqualTo(new Quotient(30));
	}

	@Test
	void stagesThatWaitForOtherResultsAllFinish() {
		UUID first = enqueue(1);
		UUID second = enqueue(2);
		CountDownLatch blocked = new CountDownLatch(50);
		List<CompletableFuture<Quotient>> chained = Stream.generate(() -> awaitAsync(first).thenApply((ignored) -> {
			blocked.countDown();
			return awaitAsync(second).join();
		})).limit(blocked.getCount()).toList();
		this.worker.run(first);
		Polling.await("every stage to block").until(() -> blocked.getCount() == 0);
		this.worker.run(second);
		assertThat(chained).allSatisfy((result) -> assertThat(result).succeedsWithin(Polling.TIMEOUT));
	}

	@Test
	@Tag(Kind.COST)
	void tenThousandResultsArriveOnAFewThreadsThatInheritNothing() {
		UUID job = enqueue(1);
		ThreadLocal<String> user = new InheritableThreadLocal<>();
		user.set("ada");
		Set<Thread> threads = ConcurrentHashMap.newKeySet();
		List<CompletableFuture<String>> users = Stream.generate(() -> awaitAsync(job).thenApply((result) -> {
			threads.add(Thread.currentThread());
			return user.get();
		})).limit(10_000).toList();
		user.remove();
		this.worker.run(job);
		Polling.await("the results").until(() -> users.stream().allMatch(CompletableFuture::isDone));
		assertThat(threads).hasSizeLessThan(100);
		assertThat(users).extracting(CompletableFuture::join).containsOnlyNulls();
	}

	@Test
	@Tag(Kind.COST)
	void tenThousandCallersCanWaitAndCancellingFreesCapacity() {
		UUID job = enqueue(1);
		List<CompletableFuture<Quotient>> waiting = Stream.generate(() -> awaitAsync(job)).limit(10_000).toList();
		assertThatExceptionOfType(RejectedExecutionException.class)
			.isThrownBy(() -> this.workflows.await(job, Void.class, HOUR));
		waiting.get(0).cancel(false);
		assertStillRunning(job);
		waiting.forEach((future) -> future.cancel(false));
	}

	@Test
	void timeoutInterruptAndStopEndOnlyTheWait() {
		UUID job = enqueue(1);
		assertThat(failure(this.workflows.awaitAsync(job, Void.class, Duration.ofMillis(1))))
			.isInstanceOf(AwaitTimeoutException.class);
		FutureTask<Quotient> blocked = new FutureTask<>(() -> this.workflows.await(job, Quotient.class, HOUR));
		Thread thread = new Thread(blocked);
		thread.start();
		Polling.await("the wait")
			.until(() -> Arrays.toString(thread.getStackTrace()).contains("CompletableFuture.get"));
		thread.interrupt();
		assertThat(failure(blocked)).isInstanceOf(CancellationException.class);
		this.caller.start();
		CompletableFuture<Quotient> result = awaitAsync(job);
		this.caller.stop(Duration.ZERO);
		assertThat(failure(result)).isInstanceOf(CancellationException.class);
		assertThat(this.worker.run(job)).isPresent();
	}

	@Test
	void waitOutlastsTheWorkerOfItsNodeWhichCanStartAgain() {
		Workhorse node = database.builder()
			.handler(HandlerDefinition.of("divide", Integer.class, (divisor, job) -> new Quotient(-1)))
			.build();
		node.start();
		try {
			UUID later = node.queue().enqueue("divide", 2, EnqueueOptions.defaults().delay(HOUR));
			CompletableFuture<Quotient> result = node.workflows().awaitAsync(later, Quotient.class, HOUR);
			Internals.of(node).stopWorker(Duration.ZERO);
			node.jobs().runNow(later, AUDIT);
			this.worker.run(later);
			assertThat(result).succeedsWithin(Polling.TIMEOUT).isEqualTo(new Quotient(30));
			node.start();
			assertThat(node.workflows().await(enqueue(2), Quotient.class, Polling.TIMEOUT)).isEqualTo(new Quotient(-1));
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	@Test
	void timeoutThatIsOverGetsOnlyAResultThatIsAlreadyThere() {
		for (Duration timeout : List.of(Duration.ofNanos(1), Duration.ZERO, Duration.ofSeconds(Long.MIN_VALUE))) {
			UUID job = enqueue(4);
			assertThatExceptionOfType(AwaitTimeoutException.class)
				.isThrownBy(() -> this.workflows.await(job, Quotient.class, timeout));
			assertThat(failure(this.workflows.awaitAsync(job, Quotient.class, timeout)))
				.isInstanceOf(AwaitTimeoutException.class);
			this.worker.run(job);
			assertThat(this.workflows.await(job, Quotient.class, timeout)).isEqualTo(new Quotient(15));
			assertThat(this.workflows.awaitAsync(job, Quotient.class, timeout).join()).isEqualTo(new Quotient(15));
		}
	}

	@Test
	void invalidCallsAreRefusedAtOnce() {
		UUID job = enqueue(1);
		for (Duration timeout : Arrays.asList(null, HOUR.plusNanos(1), Duration.ofSeconds(Long.MAX_VALUE))) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.workflows.await(job, Void.class, timeout))
				.withMessageContaining("'timeout' must be at most 1 hour");
		}
		database.transaction()
			.executeWithoutResult((status) -> assertThatIllegalStateException()
				.isThrownBy(() -> this.workflows.await(job, Void.class, HOUR))
				.withMessageContaining("inside a transaction"));
	}

	private String review(String text, JobContext job) {
		if (text.equals("old")) {
			// only a running job is superseded
			this.caller.conductor().invoke("review", "new", DRAFT);
		}
		return text + job.awaitSignal("review", String.class, HOUR);
	}

	private UUID enqueue(int divisor) {
		return this.worker.queue().enqueue("divide", divisor);
	}

	private CompletableFuture<Quotient> awaitAsync(UUID job) {
		return this.workflows.awaitAsync(job, Quotient.class, HOUR);
	}

	private void assertStillRunning(UUID job) {
		assertThatExceptionOfType(AwaitTimeoutException.class)
			.isThrownBy(() -> this.workflows.await(job, Quotient.class, Duration.ofMillis(1)));
	}

	private static Throwable failure(Future<?> future) {
		return catchThrowable(() -> future.get(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).getCause();
	}

	record Quotient(int value) {
	}

}
