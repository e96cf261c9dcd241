package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Batches take their keys in one order, whatever others do with them meanwhile, so that
 * they never wait for each other.
 */
class BatchLocksIntegrationTests {

	private static final int THREADS = 8;

	private static final int ROUNDS = TestSize.of(4, 20);

	private static final Duration TTL = Duration.ofMinutes(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Queue queue = database.queue();

	@Test
	void batchHoldsNoKeyWhileItWaitsForOneBefore() throws Exception {
		List<String> keys = inOrderOfHashes("first", "second");
		database.clock().advance(TTL.multipliedBy(2));
		try (Owner first = new Owner(keys.get(0)); Owner second = new Owner(keys.get(1))) {
			CompletableFuture<List<EnqueueResult>> batch = enqueueAll(keys);
			awaitWaiter(first);
			first.commit();
			awaitWaiter(second);
			database.clock().advance(TTL.multipliedBy(2));
			CompletableFuture<List<EnqueueResult>> other = enqueueAll(keys);
			database.awaitLockWaiters(2);
			second.rollBack();
			List<EnqueueResult> results = new ArrayList<>(batch.get(60, TimeUnit.SECONDS));
			results.addAll(other.get(60, TimeUnit.SECONDS));
			assertThat(results).extracting(EnqueueResult::outcome)
				.containsExactlyInAnyOrder(EnqueueOutcome.ACCEPTED, EnqueueOutcome.ACCEPTED, EnqueueOutcome.REPLAYED,
						EnqueueOutcome.REPLAYED);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag(Kind.PROCESS)
	void batchesAndSingleRequestsOfFewKeysNeverDeadlock(boolean debounced) {
		for (int round = 0; round < ROUNDS; round++) {
			String prefix = "random-" + debounced + "-" + round + "-";
			Race.Outcomes<Integer> outcomes = Race.of(THREADS).run((thread) -> {
				Random random = new Random(31L * prefix.hashCode() + thread);
				for (int call = 0; call < 10; call++) {
					inSomeTransaction(random, () -> enqueueSome(random, prefix, debounced));
				}
				return thread;
			});
			assertThat(outcomes.failures()).as("round %d", round).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag(Kind.PROCESS)
	void batchesAndSingleInvokesOfFewKeysNeverDeadlock(boolean limitedWait) {
		Conductor conductor = (limitedWait)
				? Workhorse.builder(database.dataSource()).keyWait(Duration.ofMinutes(1)).build().conductor()
				: database.conductor();
		for (int round = 0; round < ROUNDS; round++) {
			String prefix = "invoked-" + limitedWait + "-" + round + "-";
			Race.Outcomes<Integer> outcomes = Race.of(THREADS).run((thread) -> {
				Random random = new Random(31L * prefix.hashCode() + thread);
				for (int call = 0; call < 10; call++) {
					inSomeTransaction(random, () -> invokeSome(conductor, random, prefix));
				}
				return thread;
			});
			assertThat(outcomes.failures()).as("round %d", round).isEmpty();
		}
	}

	private static void invokeSome(Conductor conductor, Random random, String prefix) {
		List<InvokeRequest> invokes = new ArrayList<>(IntStream.range(0, 6)
			.mapToObj((i) -> new InvokeRequest("type", i, InvokeOptions.dedupeKey(prefix + i)))
			.toList());
		Collections.shuffle(invokes, random);
		conductor.invokeAll(invokes.subList(0, 1 + random.nextInt(6)));
	}

	private static void enqueueSome(Random random, String prefix, boolean debounced) {
		List<EnqueueRequest> requests = new ArrayList<>(IntStream.range(0, 6).mapToObj((i) -> {
			Duration time = Duration.ofMillis(1 + random.nextInt(30));
			EnqueueOptions options = (debounced) ? EnqueueOptions.debounce(Debounce.reset(prefix + i, time))
					: EnqueueOptions.idempotency(Idempotency.key(prefix + i).ttl(Duration.ofMillis(20)));
			return new EnqueueRequest("type", i, options);
		}).toList());
		Collections.shuffle(requests, random);
		if (random.nextBoolean()) {
			queue.enqueueAll(requests);
		}
		else {
			EnqueueRequest single = requests.get(0);
			queue.enqueue(single.type(), single.payload(), single.options());
		}
	}

	/** None, or one that stays open for a moment and may be rolled back. */
	private static void inSomeTransaction(Random random, Runnable call) {
		if (random.nextInt(3) > 0) {
			call.run();
			return;
		}
		database.transaction().executeWithoutResult((status) -> {
			call.run();
			LockSupport.parkNanos(random.nextInt(5_000_000));
			if (random.nextBoolean()) {
				status.setRollbackOnly();
			}
		});
	}

	private static List<String> inOrderOfHashes(String... keys) {
		List<String> sorted = new ArrayList<>();
		List<UUID> jobs = new ArrayList<>();
		for (String key : keys) {
			jobs.add(enqueue(key));
		}
		database.jdbc()
			.queryForList("select id from workhorse.job where id in (?, ?) order by key_hash", UUID.class,
					jobs.toArray())
			.forEach((job) -> sorted.add(keys[jobs.indexOf(job)]));
		return sorted;
	}

	private static CompletableFuture<List<EnqueueResult>> enqueueAll(List<String> keys) {
		return CompletableFuture.supplyAsync(() -> queue
			.enqueueAll(keys.stream().map((key) -> new EnqueueRequest("type", 1, options(key))).toList()));
	}

	private static UUID enqueue(String key) {
		return queue.enqueue("type", 1, options(key));
	}

	private static EnqueueOptions options(String key) {
		return EnqueueOptions.idempotency(Idempotency.key(key).ttl(TTL));
	}

	private static void awaitWaiter(Owner owner) {
		Polling.await("somebody waits for the owner of the key")
			.until(() -> Boolean.TRUE.equals(database.jdbc().queryForObject("""
					select count(*) > 0
					from pg_stat_activity
					where datname = current_database() and ? = any (pg_blocking_pids(pid))
					""", Boolean.class, owner.session)));
	}

	/**
	 * A transaction that has taken over a key and stays open.
	 */
	private static final class Owner implements AutoCloseable {

		private final CountDownLatch taken = new CountDownLatch(1);

		private final CompletableFuture<Boolean> commits = new CompletableFuture<>();

		private final CompletableFuture<Void> transaction;

		private volatile int session;

		Owner(String key) throws InterruptedException {
			TransactionTemplate template = database.transaction();
			this.transaction = CompletableFuture.runAsync(() -> template.executeWithoutResult((status) -> {
				this.session = database.jdbc().queryForObject("select pg_backend_pid()", Integer.class);
				enqueue(key);
				this.taken.countDown();
				if (!this.commits.join()) {
					status.setRollbackOnly();
				}
			}));
			assertThat(this.taken.await(60, TimeUnit.SECONDS)).isTrue();
		}

		void commit() {
			this.commits.complete(true);
			this.transaction.join();
		}

		void rollBack() {
			this.commits.complete(false);
			this.transaction.join();
		}

		@Override
		public void close() {
			this.commits.complete(false);
		}

	}

}
