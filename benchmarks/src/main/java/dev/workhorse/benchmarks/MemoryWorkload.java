package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.sql.Statement;
import java.util.stream.LongStream;

import dev.workhorse.testsupport.ChildJvm;

/**
 * Whether a worker gets along with a small heap.
 */
final class MemoryWorkload implements Workload {

	private static final int JOBS = 100_000;

	private static final String KILOBYTE = "x".repeat(1_000);

	@Override
	public String name() {
		return "memory";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		int jobs = arguments.jobs(JOBS);
		try (Connection connection = database.pool(1).getConnection(); Statement locks = connection.createStatement()) {
			locks.execute(
					"select pg_advisory_lock(%d), pg_advisory_lock(%d)".formatted(DrainNode.LOCK, DrainNode.LOCK + 1));
			try (ChildJvm worker = ChildJvm.of(DrainNode.class).jvmArgs("-Xmx256m").args(database.jdbcUrl()).start()) {
				worker.awaitLine("prepared");
				database.truncate();
				enqueue(database, jobs);
				database.settle();
				locks.execute("select pg_advisory_unlock(" + DrainNode.LOCK + ")");
				double seconds = secondsUntilDrained(database);
				locks.execute("select pg_advisory_unlock(" + (DrainNode.LOCK + 1) + ")");
				return new Section(
						"A worker with `-Xmx256m` ended %,d jobs of 1 KB in %.1f s. Its heap, as the sum of its memory pools: %s."
							.formatted(jobs, seconds, worker.awaitLine("peak")),
						null);
			}
		}
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; one run.%n".formatted(machine);
	}

	private static double secondsUntilDrained(BenchmarkDatabase database) throws InterruptedException {
		long start = System.nanoTime();
		// from the end, or each poll would pass all finished jobs
		String lastJob = "select job_id from workhorse.job_run order by job_id desc limit 1";
		while (!database.jdbc().queryForList(lastJob).isEmpty()) {
			Thread.sleep(50);
		}
		return (System.nanoTime() - start) / 1e9;
	}

	private static void enqueue(BenchmarkDatabase database, int jobs) {
		try (Contender workhorse = new WorkhorseContender(database)) {
			workhorse
				.enqueueAll(LongStream.range(0, jobs).mapToObj((number) -> new Payload(number, KILOBYTE)).toList());
		}
	}

}
