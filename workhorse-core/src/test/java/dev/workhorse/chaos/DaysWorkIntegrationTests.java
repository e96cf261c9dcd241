package dev.workhorse.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Invariants;
import dev.workhorse.Queue;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that nothing is lost, doubled or growing while requests with keys come in all
 * day, a tenth of them twice, nodes are killed, and finished jobs are removed. Short by
 * default; {@code -Dworkhorse.day.requests=10000000 -Dworkhorse.day.kept=PT1M
 * -Dworkhorse.day.kill-every=PT1M} makes it a whole day's work.
 */
@Tag(Kind.PROCESS)
class DaysWorkIntegrationTests {

	private static final int REQUESTS = Integer.getInteger("workhorse.day.requests", TestSize.of(15_000, 60_000));

	/** How long keys and finished jobs are kept. */
	private static final Duration KEPT = Duration.parse(System.getProperty("workhorse.day.kept", "PT3S"));

	private static final Duration KILL_EVERY = Duration.parse(System.getProperty("workhorse.day.kill-every", "PT3S"));

	/** A day in minutes has its vacuums in seconds. */
	private static final Map<String, String> CONFIG = Map.of("autovacuum_naptime",
			Math.max(1, KEPT.toSeconds() / 4) + "s");

	private static final int HUNDRED = 100;

	private static final int REPEATED = 10;

	/** How often is measured between two kills. */
	private static final int PARTS = 3;

	/** Enough to compare the sizes of four quarters. */
	private static final int MIN_KILLS = 3;

	private static final int MOST_WAITING = 20_000;

	private final AtomicInteger next = new AtomicInteger();

	private final Set<Integer> renewed = ConcurrentHashMap.newKeySet();

	private final Growth growth = new Growth();

	private volatile boolean behind;

	@TempDir
	private Path directory;

	@Test
	void nothingIsLostDoubledOrGrowing() throws Exception {
		Path file = this.directory.resolve("ledger");
		Ledger ledger = new Ledger(file, REQUESTS);
		ExecutorService callers = Executors.newFixedThreadPool(2);
		try (OwnPostgresServer own = PostgresServer.startOwn(CONFIG);
				TestDatabase database = TestDatabase.createOn(own.server(), "day",
						(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
				ChildJvm steady = startNode(database, file)) {
			steady.awaitLine("working");
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			Queue queue = Workhorse.builder(database.dataSource())
				.workerEnabled(false)
				.idempotencyTtl(KEPT)
				.build()
				.queue();
			List<Future<?>> calls = List.of(callers.submit(() -> call(queue, 1)),
					callers.submit(() -> call(queue, HUNDRED)));
			for (int kills = 0; kills < MIN_KILLS || !calls.stream().allMatch(Future::isDone); kills++) {
				try (ChildJvm node = startNode(database, file)) {
					for (int part = 0; part < PARTS; part++) {
						watch(jdbc, calls);
						this.growth.measure(jdbc, Math.min(this.next.get(), REQUESTS), steady);
					}
					node.kill9();
				}
			}
			for (Future<?> call : calls) {
				call.get();
			}
			Polling.await("end of all jobs").until(() -> waiting(jdbc) == 0);
			assertThat(IntStream.range(0, REQUESTS).filter((request) -> !ledger.hasRun(request))).as("lost").isEmpty();
			assertThat(ledger.doubled(REQUESTS).filter((request) -> !this.renewed.contains(request))).as("doubled")
				.isEmpty();
			Invariants.check(database.dataSource());
			this.growth.check();
			// a short run stays within the margins of that check even if it keeps every
			// job
			Polling.await("the removal of all jobs")
				.pollInterval(Evidence.POLL_INTERVAL)
				.until(() -> jdbc.queryForObject("select count(*) from workhorse.job", Long.class),
						(left) -> left == 0);
		}
		finally {
			callers.shutdownNow();
		}
	}

	private static ChildJvm startNode(TestDatabase database, Path ledger) {
		return DaysWorkNode.start(database.jdbcUrl(), ledger, REQUESTS, KEPT);
	}

	/**
	 * Let requests come in for a part of the time between two kills, as fast as nodes
	 * work them off.
	 */
	private void watch(JdbcTemplate jdbc, List<Future<?>> calls) throws InterruptedException {
		long end = System.nanoTime() + KILL_EVERY.toNanos() / PARTS;
		while (System.nanoTime() < end && !calls.stream().allMatch(Future::isDone)) {
			this.behind = waiting(jdbc) > MOST_WAITING;
			Thread.sleep(50);
		}
	}

	private static long waiting(JdbcTemplate jdbc) {
		Long waiting = jdbc.queryForObject(
				"select count(*) from (select from workhorse.job_run limit %d) as live".formatted(MOST_WAITING + 1),
				Long.class);
		return (waiting != null) ? waiting : -1;
	}

	/**
	 * Have requests accepted, one by one or together, and the last ten of each hundred
	 * once more.
	 */
	private void call(Queue queue, int together) {
		for (int first = this.next.getAndAdd(HUNDRED); first < REQUESTS; first = this.next.getAndAdd(HUNDRED)) {
			Polling.await("nodes keep up").until(() -> !this.behind);
			long start = System.nanoTime();
			List<EnqueueResult> results = enqueue(queue, first, HUNDRED, together);
			assertThat(results).extracting(EnqueueResult::outcome).containsOnly(EnqueueOutcome.ACCEPTED);
			int repeated = first + HUNDRED - REPEATED;
			List<EnqueueResult> repeats = enqueue(queue, repeated, REPEATED, together);
			if (System.nanoTime() - start < KEPT.toNanos()) {
				assertThat(repeats).extracting(EnqueueResult::outcome).containsOnly(EnqueueOutcome.REPLAYED);
				assertThat(repeats).extracting(EnqueueResult::jobId)
					.isEqualTo(
							results.subList(HUNDRED - REPEATED, HUNDRED).stream().map(EnqueueResult::jobId).toList());
			}
			else {
				// too late to be a repeat
				IntStream.range(repeated, first + HUNDRED).forEach(this.renewed::add);
			}
		}
	}

	private List<EnqueueResult> enqueue(Queue queue, int first, int number, int together) {
		if (together > 1) {
			return queue.enqueueAll(IntStream.range(first, first + number)
				.mapToObj((request) -> new EnqueueRequest("order.place", request, options(request)))
				.toList());
		}
		List<EnqueueResult> results = new ArrayList<>();
		for (int request = first; request < first + number; request++) {
			long start = System.nanoTime();
			results.add(queue.enqueueWithResult("order.place", request, options(request)));
			this.growth.called(System.nanoTime() - start);
		}
		return results;
	}

	private static EnqueueOptions options(int request) {
		return EnqueueOptions.idempotencyKey("order-" + request);
	}

}
