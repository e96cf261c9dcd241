package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.OptionalDouble;
import java.util.stream.LongStream;

import javax.sql.DataSource;

import dev.dbos.transact.DBOS;

/**
 * The measurements of {@link DistanceWorkload}. Each starts a node, on connections that
 * stay open.
 */
final class DistanceCases {

	static final int MAX_THREADS = 64;

	private static final int JOBS_PER_THREAD = 50;

	private static final int JOBRUNR_JOBS_PER_THREAD = 20;

	/** DBOS starts its jobs at the same pace with any number of threads. */
	private static final int DBOS_JOBS = 200;

	private static final int STEPS = 100;

	private final BenchmarkDatabase database;

	private final Arguments arguments;

	private final DataSource pool;

	private final DataSource workerPool;

	DistanceCases(BenchmarkDatabase database, Arguments arguments) {
		this.database = database;
		this.arguments = arguments;
		this.pool = database.pool(MAX_THREADS + 6);
		this.workerPool = database.workerPool();
		database.jdbc().execute(Orders.CREATE);
	}

	Latencies latencies(JobSystem system) {
		this.database.jdbc().execute("truncate orders");
		TimedHandler handler = new TimedHandler();
		// by default, the calls to JobRunr cover one of its poll intervals
		Duration length = this.arguments.each().multipliedBy((system == JobSystem.JOBRUNR) ? 5 : 3).dividedBy(2);
		try (DistantNode node = node(system, Contender.WORKERS, handler)) {
			node.start();
			return Latencies.measure(node, handler, new Orders(this.pool), length);
		}
		finally {
			this.database.jdbc().execute("truncate orders");
		}
	}

	double backlogRate(JobSystem system, int threads) {
		int jobs = this.arguments.jobs(backlogSize(system, threads));
		TimedHandler handler = new TimedHandler();
		try (DistantNode node = node(system, threads, handler)) {
			node.enqueueAll(LongStream.range(0, jobs).mapToObj(Payload::small).toList());
			this.database.settle();
			node.start();
			handler.awaitEnds(jobs);
			return handler.rate();
		}
	}

	private static int backlogSize(JobSystem system, int threads) {
		return switch (system) {
			case WORKHORSE, DB_SCHEDULER -> threads * JOBS_PER_THREAD;
			case JOBRUNR -> threads * JOBRUNR_JOBS_PER_THREAD;
			case DBOS -> DBOS_JOBS;
		};
	}

	/**
	 * Return the milliseconds of a step, if the system commits each one.
	 */
	OptionalDouble stepMillis(JobSystem system) {
		return switch (system) {
			case WORKHORSE -> OptionalDouble.of(timeSteps(new WorkhorseWorkflows(this.pool, this.workerPool)));
			case DBOS -> OptionalDouble.of(timeSteps(new DbosWorkflows(DbosNode.create(this.pool))));
			case JOBRUNR, DB_SCHEDULER -> OptionalDouble.empty();
		};
	}

	private double timeSteps(WorkflowContender workflows) {
		int steps = this.arguments.jobs(STEPS);
		try (workflows) {
			long start = System.nanoTime();
			workflows.steps(steps);
			return (System.nanoTime() - start) / 1e6 / steps;
		}
	}

	private DistantNode node(JobSystem system, int threads, TimedHandler handler) {
		system.reset(this.database);
		return switch (system) {
			case WORKHORSE -> new DistantWorkhorse(this.pool, this.workerPool, threads, handler);
			case JOBRUNR -> new DistantJobRunr(this.database, this.pool, threads, handler);
			case DBOS -> new DistantDbos(this.pool, handler);
			case DB_SCHEDULER -> new DistantDbScheduler(this.pool, threads, handler);
		};
	}

}
