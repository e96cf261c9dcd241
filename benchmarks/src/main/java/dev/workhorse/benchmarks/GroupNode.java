package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.workflow.GroupProgress;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The process of {@link GroupWorkload}. It accepts and runs the jobs, and prints a table.
 */
public final class GroupNode implements WorkhorseListener {

	private static final String TEXT = "x".repeat(170);

	private final Semaphore ended = new Semaphore(0);

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	private final Workhorse node;

	private GroupNode(DataSource callers, DataSource worker) {
		this.jdbc = new JdbcTemplate(callers);
		this.transaction = new TransactionTemplate(new JdbcTransactionManager(callers));
		this.node = Workhorse.builder(callers)
			.workerDataSource(worker)
			.workOn(JobOptions.DEFAULT_QUEUE, Contender.WORKERS)
			.maintenanceInterval(Duration.ofDays(1))
			.listener(this)
			.handler(HandlerDefinition.of("task", Payload.class, (payload, job) -> null))
			.build();
	}

	public static void main(String[] args) {
		try (HikariDataSource callers = new HikariDataSource(); HikariDataSource worker = new HikariDataSource()) {
			callers.setJdbcUrl(args[0]);
			worker.setJdbcUrl(args[0]);
			worker.setConnectionInitSql(BenchmarkDatabase.PLANNER_SETTINGS);
			new GroupNode(callers, worker).compare(Integer.parseInt(args[1]), Integer.parseInt(args[2]));
		}
	}

	@Override
	public void onAttemptEnd(AttemptEnded attempt) {
		this.ended.release();
	}

	private void compare(int size, int rounds) {
		List<EnqueueRequest> members = IntStream.range(0, size)
			.mapToObj((number) -> request(number, "member-" + number))
			.toList();
		Figures plain = new Figures();
		Figures grouped = new Figures();
		Figures progress = new Figures();
		Figures callback = new Figures();
		rate(size / 10, () -> runGroup(members.subList(0, size / 10)));
		for (int round = 0; round < rounds; round++) {
			plain.add(rate(size, () -> runPlain(members)));
			grouped.add(rate(size, () -> runGroup(members)));
			UUID group = Objects
				.requireNonNull(this.jdbc.queryForObject("select job_id from workhorse.job_waiter", UUID.class));
			progress.add(progressMillis(group, size));
			callback.add(callbackMillis(group));
		}
		System.out.printf("""
				| %,d keyed jobs, accepted in one transaction and run with `-Xmx256m` | |
				|---|--:|
				| jobs per second without a group | %s |
				| jobs per second in a keyed group | %s |
				| ratio | %s |
				| ms to count the progress | %s |
				| ms from the last member to the callback | %s |
				""", size, plain.spread(), grouped.spread(), grouped.against(plain).ratio(), progress.spread(),
				callback.spread());
	}

	private double rate(int jobs, Runnable work) {
		this.jdbc.execute(BenchmarkDatabase.TRUNCATE);
		this.node.start();
		try {
			long start = System.nanoTime();
			work.run();
			return 1e9 * jobs / (System.nanoTime() - start);
		}
		finally {
			this.node.stop(Duration.ofSeconds(10));
		}
	}

	private void runPlain(List<EnqueueRequest> jobs) {
		this.transaction.executeWithoutResult((status) -> {
			for (int first = 0; first < jobs.size(); first += Bounds.MAX_BATCH) {
				this.node.queue().enqueueAll(jobs.subList(first, Math.min(jobs.size(), first + Bounds.MAX_BATCH)));
			}
		});
		this.ended.acquireUninterruptibly(jobs.size());
	}

	private void runGroup(List<EnqueueRequest> members) {
		this.node.workflows().enqueueGroup(request(-1, "group"), members);
		this.ended.acquireUninterruptibly(members.size() + 1);
	}

	private double progressMillis(UUID group, int size) {
		long start = System.nanoTime();
		GroupProgress progress = this.node.workflows().progress(group);
		if (progress.succeeded() != size) {
			throw new IllegalStateException("Not all members have succeeded: " + progress);
		}
		return (System.nanoTime() - start) / 1e6;
	}

	private double callbackMillis(UUID group) {
		return Objects.requireNonNull(this.jdbc.queryForObject("""
				select 1000 * extract(epoch from max(started_at) - max(finished_at) filter (where job_id <> ?))
				from workhorse.job_outcome
				""", Double.class, group));
	}

	private static EnqueueRequest request(int number, String key) {
		return new EnqueueRequest("task", new Payload(number, TEXT), EnqueueOptions.idempotencyKey(key));
	}

}
