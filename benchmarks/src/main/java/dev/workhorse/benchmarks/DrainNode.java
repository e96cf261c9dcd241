package dev.workhorse.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.Workhorse;

/**
 * A worker in a JVM of its own. It works on jobs of its own first, so that its code is
 * compiled. Then it begins and ends when its parent gives up the one and the other of two
 * advisory locks.
 */
public final class DrainNode {

	static final long LOCK = 4711;

	private static final int WARM_UP = 50_000;

	private static final int BATCH = 1_000;

	private DrainNode() {
	}

	/**
	 * Work on the database of the given URL.
	 */
	public static void main(String[] args) throws Exception {
		try (HikariDataSource pool = new HikariDataSource(pool(args[0]))) {
			warmUp(pool);
			Workhorse node = node(pool, JobOptions.DEFAULT_QUEUE, () -> {
			});
			System.out.println("prepared");
			try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
				statement.execute("select pg_advisory_lock_shared(" + LOCK + ")");
				statement.execute("select pg_advisory_unlock_shared(" + LOCK + ")");
			}
			node.start();
			try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
				// taken once there is nothing left
				statement.execute("select pg_advisory_lock_shared(" + (LOCK + 1) + ")");
			}
			System.out.printf(Locale.ROOT, "peak %.0f MB%n", peakMegabytes());
			System.exit(0);
		}
	}

	private static Workhorse node(HikariDataSource pool, String queue, Runnable ended) {
		return Workhorse.builder(pool)
			.workerDataSource(pool)
			.workOn(queue, Contender.WORKERS)
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					ended.run();
				}
			})
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> null))
			.build();
	}

	private static void warmUp(HikariDataSource pool) throws InterruptedException {
		String queue = "warm-up-" + ProcessHandle.current().pid();
		CountDownLatch done = new CountDownLatch(WARM_UP);
		Workhorse node = node(pool, queue, done::countDown);
		for (int first = 0; first < WARM_UP; first += BATCH) {
			node.queue()
				.enqueueAll(Collections.nCopies(BATCH, new EnqueueRequest(WorkhorseContender.TYPE, Payload.small(first),
						EnqueueOptions.defaults().queue(queue))));
		}
		node.start();
		done.await();
		node.stop(Duration.ofSeconds(10));
	}

	/**
	 * The pool of a worker.
	 */
	private static HikariConfig pool(String jdbcUrl) {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(jdbcUrl);
		config.setMaximumPoolSize(6);
		config.setConnectionInitSql(BenchmarkDatabase.PLANNER_SETTINGS);
		return config;
	}

	private static double peakMegabytes() {
		return ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP)
			.mapToLong((MemoryPoolMXBean pool) -> pool.getPeakUsage().getUsed())
			.sum() / 1e6;
	}

}
