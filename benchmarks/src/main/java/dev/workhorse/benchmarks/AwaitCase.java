package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The cases of {@link VersionNode} in which each caller enqueues a job, waits for its
 * result, and begins again.
 */
final class AwaitCase {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private final AtomicLong numbers = new AtomicLong();

	private final Workhorse node;

	private final Orders orders;

	private final boolean inTransaction;

	AwaitCase(DataSource pool, DataSource workerPool, boolean inTransaction) {
		JdbcTemplate jdbc = new JdbcTemplate(pool);
		jdbc.execute(Orders.CREATE);
		jdbc.execute("truncate orders");
		this.orders = new Orders(pool, Workhorse.transactionListener());
		this.inTransaction = inTransaction;
		this.node = Workhorse.builder(pool)
			.workerDataSource(workerPool)
			.workOn(JobOptions.DEFAULT_QUEUE, Contender.WORKERS)
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, job) -> payload.number()))
			.build();
	}

	/**
	 * Return the results a second of all callers together.
	 */
	double rate(int callers, int jobs) {
		this.node.start();
		// emptying the tables has discarded the plans
		call(callers, jobs / callers / 4);
		long start = System.nanoTime();
		call(callers, jobs / callers);
		double rate = jobs * 1e9 / (System.nanoTime() - start);
		this.node.stop(PATIENCE);
		return rate;
	}

	private void call(int callers, int jobsOfEach) {
		Runnable caller = () -> {
			for (int i = 0; i < jobsOfEach; i++) {
				this.node.workflows().await(enqueue(this.numbers.incrementAndGet()), Long.class, PATIENCE);
			}
		};
		List<CompletableFuture<Void>> calls = Stream
			.generate(() -> CompletableFuture.runAsync(caller, (task) -> new Thread(task).start()))
			.limit(callers)
			.toList();
		calls.forEach(CompletableFuture::join);
	}

	private UUID enqueue(long number) {
		CompletableFuture<UUID> job = new CompletableFuture<>();
		Runnable request = () -> job.complete(
				this.node.queue().enqueue(WorkhorseContender.TYPE, Payload.small(number), EnqueueOptions.defaults()));
		if (this.inTransaction) {
			this.orders.place(number, request);
		}
		else {
			request.run();
		}
		return job.join();
	}

}
