package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;

/**
 * The process of {@link SqlEventsWorkload}. It says when it has run a number of jobs.
 */
public final class SqlEventsNode implements WorkhorseListener {

	static final String EVENT = "imported";

	private final CountDownLatch left;

	private SqlEventsNode(int jobs) {
		this.left = new CountDownLatch(jobs);
	}

	public static void main(String[] args) throws InterruptedException {
		SqlEventsNode jobs = new SqlEventsNode(Integer.parseInt(args[1]));
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(args[0]);
			pool.setConnectionInitSql(BenchmarkDatabase.PLANNER_SETTINGS);
			Workhorse.builder(pool)
				.workOn(JobOptions.DEFAULT_QUEUE, Contender.WORKERS)
				.maintenanceInterval(Duration.ofDays(1))
				.pollInterval(Duration.ofMillis(100))
				.listener(jobs)
				.handler(HandlerDefinition.of("task", Payload.class, (payload, job) -> null)
					.subscribedTo(Subscription.to(EVENT)))
				.build()
				.start();
			System.out.println("working");
			while (!jobs.left.await(10, TimeUnit.SECONDS)) {
				System.out.println("left: " + jobs.left.getCount());
			}
			System.out.println("done");
			// The workload reads the CPU time of these sessions before it ends the
			// process.
			Thread.currentThread().join();
		}
	}

	@Override
	public void onAttemptEnd(AttemptEnded attempt) {
		this.left.countDown();
	}

}
