package dev.workhorse.internal.worker.call;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.BatchHandler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobItem;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the results of batch handlers, which run on the thread of the test.
 */
class BatchHandlerIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	private static final Audit AUDIT = new Audit("operator", "test");

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final Queue queue = database.queue();

	private final String type = database.unique("batch");

	private final List<List<Integer>> calls = new ArrayList<>();

	@BeforeEach
	void emptyEffects() {
		database.jdbc().execute("create table if not exists effect (n integer); delete from effect");
	}

	@Test
	void eachItemHasItsOwnResult() {
		List<UUID> jobs = enqueue(4);
		run(handler((items) -> {
			items.get(0).succeed("first");
			items.get(1).fail(new IOException("bounced"));
			items.get(2).succeed("x".repeat(2_000_000));
			assertThatIllegalStateException().isThrownBy(() -> items.get(0).succeed("again"));
		}).maxAttempts(1));
		assertThat(this.calls).containsExactly(List.of(0, 1, 2, 3));
		assertThat(ends(jobs)).containsExactly("succeeded 1", "failed 1", "failed 1", "succeeded 1");
		assertThat(this.nodes.job(jobs.get(0)).result()).isEqualTo("\"first\"");
	}

	@Test
	void throwingFailsOnlyItemsWithoutAResult() {
		List<UUID> jobs = enqueue(2);
		run(handler((items) -> {
			items.get(0).succeed(null);
			throw new StackOverflowError();
		}).maxAttempts(1));
		assertThat(ends(jobs)).containsExactly("succeeded 1", "failed 1");
	}

	@Test
	void retriesShrinkTheBatchUntilTheBadJobFailsAlone() {
		List<UUID> jobs = enqueue(8);
		run(handler((items) -> {
			if (payloads(items).contains(5)) {
				throw new IOException("bad batch");
			}
		}).maxAttempts(3));
		assertThat(this.calls).extracting(List::size).containsExactly(8, 4, 4, 1, 1, 1, 1);
		assertThat(ends(jobs)).containsExactly("succeeded 2", "succeeded 2", "succeeded 2", "succeeded 2",
				"succeeded 3", "failed 3", "succeeded 3", "succeeded 3");
	}

	@Test
	void jobWhoseNodeHasDiedRunsAlone() {
		List<UUID> jobs = enqueue(5);
		database.jdbc().update("update workhorse.job_run set crashes = 1 where job_id = ?", jobs.get(2));
		run(handler(List::clear));
		assertThat(this.calls).containsExactly(List.of(0, 1), List.of(2), List.of(3, 4));
	}

	@Test
	void newerAttemptReplacesOneThatLostItsLeaseWhileTheBatchWasFilled() {
		List<UUID> jobs = enqueue(3);
		AtomicBoolean lost = new AtomicBoolean();
		WorkhorseListener losing = new WorkhorseListener() {

			@Override
			public void onClaim(String queue, int claimed) {
				if (!lost.getAndSet(true)) {
					database.jdbc().update("""
							update workhorse.job_run
							set state = 'ready', fence = fence + 1, worker = null, started_at = null, lease_until = null
							where job_id = ?
							""", jobs.get(0));
				}
			}

		};
		Workhorse node = this.nodes.start((builder) -> builder.manual().listener(losing).handler(handler(List::clear)));
		node.runNext();
		assertThat(this.calls).containsExactly(List.of(0, 1, 2));
		assertThat(ends(jobs)).containsExactly("succeeded 2", "succeeded 1", "succeeded 1");
	}

	@Test
	void successThatWasGivenInARolledBackTransactionDoesNotStand() {
		List<UUID> jobs = enqueue(3);
		run(handler((items) -> {
			for (JobItem<Integer> item : items) {
				database.transaction().executeWithoutResult((status) -> {
					item.succeed("done");
					if (item.payload() > 0) {
						status.setRollbackOnly();
					}
				});
			}
			items.get(2).succeed("done in another way");
		}).maxAttempts(1));
		assertThat(ends(jobs)).containsExactly("succeeded 1", "failed 1", "succeeded 1");
	}

	@Test
	void unreadableAndOverdueJobsFailBeforeTheCall() {
		List<UUID> jobs = List.of(this.queue.enqueue(this.type, "text"), this.queue.enqueue(this.type, 1), this.queue
			.enqueue(this.type, 2, EnqueueOptions.defaults().deadline(Instant.parse("2026-03-01T00:00:01Z"))));
		database.clock().advance(Duration.ofSeconds(2));
		run(transactional(List::clear));
		assertThat(this.calls).containsExactly(List.of(1));
		assertThat(ends(jobs)).containsExactly("failed 1", "succeeded 1", "failed 0");
	}

	@Test
	void stepsThatSuspendAreRefused() {
		List<UUID> jobs = enqueue(1);
		run(handler((items) -> {
			JobContext job = items.get(0).context();
			assertThatIllegalStateException().isThrownBy(() -> job.sleep("s", Duration.ofDays(1)))
				.withMessageContaining("batch");
			assertThatIllegalStateException().isThrownBy(() -> job.sleepUntil("s", Instant.EPOCH));
			assertThatIllegalStateException().isThrownBy(() -> job.awaitSignal("s", String.class, Duration.ofDays(1)));
			assertThatIllegalStateException().isThrownBy(() -> job.awaitAll(List.of(), String.class));
		}));
		assertThat(ends(jobs)).containsExactly("succeeded 1");
	}

	@Test
	void shortestTimeoutFailsTheWholeCallEvenIfTheHandlerThenReturns() {
		List<UUID> jobs = List.of(this.queue.enqueue(this.type, 0),
				this.queue.enqueue(this.type, 1, EnqueueOptions.defaults().executionTimeout(Duration.ofMillis(20))));
		run(handler((items) -> assertThatThrownBy(() -> new CountDownLatch(1).await(1, TimeUnit.MINUTES)))
			.maxAttempts(1));
		assertThat(ends(jobs)).containsExactly("failed 1", "failed 1");
	}

	@Test
	void handlerIsInterruptedOnlyWhenAllItemsAreCancelled() {
		List<UUID> jobs = enqueue(2);
		AtomicReference<Workhorse> node = new AtomicReference<>();
		List<Boolean> interrupted = new ArrayList<>();
		node.set(start(handler((items) -> {
			for (UUID job : jobs) {
				node.get().jobs().cancelAndInterrupt(job, AUDIT);
				interrupted.add(Thread.interrupted());
			}
			throw new InterruptedException();
		})));
		node.get().runNext();
		assertThat(interrupted).containsExactly(false, true);
		assertThat(ends(jobs)).containsOnly("cancelled 1");
	}

	@Test
	void failedItemRollsBackTheTransactionAndTheOthersAreNotCounted() {
		List<UUID> jobs = enqueue(3);
		run(transactional((items) -> items.stream()
			.filter((item) -> item.payload() == 1)
			.forEach((item) -> item.fail(new IOException()))));
		assertThat(this.calls).containsExactly(List.of(0, 1, 2), List.of(0, 2));
		assertThat(ends(jobs)).containsExactly("succeeded 1", "failed 1", "succeeded 1");
		assertThat(effects()).containsExactly(0, 2);
	}

	@Test
	void itemsThatFindTheTransactionAbortedAreNotCounted() {
		List<UUID> jobs = enqueue(3);
		run(transactional((items) -> items.forEach(BatchHandlerIntegrationTests::divideByPayload)));
		assertThat(ends(jobs)).containsExactly("failed 1", "succeeded 1", "succeeded 1");
		assertThat(effects()).containsExactly(1, 2);
	}

	@Test
	void exceptionAfterAFailedItemDoesNotCountForTheOthers() {
		List<UUID> jobs = enqueue(3);
		run(transactional((items) -> {
			divideByPayload(items.get(0));
			database.jdbc().execute("select 1");
		}));
		assertThat(ends(jobs)).containsExactly("failed 1", "succeeded 1", "succeeded 1");
	}

	private static void divideByPayload(JobItem<Integer> item) {
		try {
			database.jdbc().execute("select 1 / " + item.payload());
		}
		catch (RuntimeException ex) {
			item.fail(ex);
		}
	}

	@Test
	void transactionThatFailsAfterAllItemsSucceededFailsThemAll() {
		List<UUID> jobs = enqueue(2);
		run(transactional((items) -> {
			items.forEach((item) -> item.succeed("done"));
			throw new IOException();
		}));
		assertThat(ends(jobs)).containsOnly("failed 1");
		assertThat(effects()).isEmpty();
	}

	@Test
	void itemCanBeSupersededAfterAStepWhichRollsBackTheTransaction() {
		List<UUID> jobs = enqueue(2);
		InvokeOptions keyed = InvokeOptions.dedupeKey("key");
		database.clock().advance(Duration.ofSeconds(1));
		database.conductor().invoke(this.type, 2, keyed);
		run(transactional((items) -> {
			items.forEach((item) -> item.context().checkpoint("step", Integer.class, item::payload));
			if (payloads(items).contains(2)) {
				CompletableFuture.runAsync(() -> database.conductor().invoke(this.type, 3, keyed))
					.get(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
			}
		}));
		assertThat(this.calls).containsExactly(List.of(0, 1, 2), List.of(0, 1, 3));
		assertThat(ends(jobs)).containsOnly("succeeded 1");
		assertThat(effects()).containsExactly(0, 1, 3);
	}

	@Test
	void largePayloadsMakeSmallerBatches() {
		int slots = 10_000;
		String third = "x".repeat(new BatchBudget(slots).maxPayloadBytes() / 3);
		List<UUID> jobs = Stream.generate(() -> this.queue.enqueue(this.type, third)).limit(5).toList();
		List<Integer> sizes = new ArrayList<>();
		Workhorse node = this.nodes.start((builder) -> builder.manual()
			.workOn("default", slots)
			.handler(HandlerDefinition.ofBatch(this.type, String.class, 8, (items) -> sizes.add(items.size()))));
		node.runNext();
		node.runNext();
		assertThat(sizes).containsExactly(3, 2);
		assertThat(ends(jobs)).containsOnly("succeeded 1");
	}

	private HandlerDefinition handler(BatchHandler<Integer> handler) {
		return HandlerDefinition.ofBatch(this.type, Integer.class, 8, (items) -> {
			this.calls.add(payloads(items));
			handler.handle(items);
		}).retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(1)));
	}

	private HandlerDefinition transactional(BatchHandler<Integer> handler) {
		return handler((items) -> {
			items.forEach((item) -> database.jdbc().update("insert into effect values (?)", item.payload()));
			handler.handle(items);
		}).inTransaction().maxAttempts(1);
	}

	private Workhorse start(HandlerDefinition handler) {
		return this.nodes.start((builder) -> builder.manual().lease(Duration.ofHours(1)).handler(handler));
	}

	private void run(HandlerDefinition handler) {
		Workhorse node = start(handler);
		while (node.runNext().isPresent()) {
			assertThat(this.calls).hasSizeLessThan(20);
			database.clock().advance(Duration.ofSeconds(2));
		}
	}

	private List<UUID> enqueue(int count) {
		return IntStream.range(0, count).mapToObj((i) -> this.queue.enqueue(this.type, i)).toList();
	}

	private List<String> ends(List<UUID> jobs) {
		return jobs.stream().map(this.nodes::job).map((job) -> job.state().label() + " " + job.attempt()).toList();
	}

	private static List<Integer> payloads(List<JobItem<Integer>> items) {
		return items.stream().map(JobItem::payload).toList();
	}

	private static List<Integer> effects() {
		return database.jdbc().queryForList("select n from effect order by n", Integer.class);
	}

}
