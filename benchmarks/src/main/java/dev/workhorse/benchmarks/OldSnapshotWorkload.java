package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * How many blocks a job reads while jobs arrive one by one, long after somebody took a
 * snapshot. The jobs in between pass through their states in set-based statements.
 */
final class OldSnapshotWorkload implements Workload {

	private static final int JOBS_PER_SECOND = 200;

	private static final String END_WORKHORSE_JOBS = """
			insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
			select cast(lpad(to_hex(i), 32, '0') as uuid), '<queue>', 'benchmark', '1', 0, '{}',
			  now() - interval '1 minute' - (%1$d - i) * interval '5 milliseconds'
			from generate_series(1, %1$d) as i;
			insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, concurrency_key)
			select id, queue, type, 'ready', priority, created_at, <key> from workhorse.job;
			update workhorse.job_run
			set state = 'running', attempt = 1, worker = job_id, started_at = run_at, lease_until = run_at;
			delete from workhorse.job_run""";

	private static final String END_DB_SCHEDULER_JOBS = """
			insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
			select 'benchmark', 'ended-' || i, cast(repeat('x', 200) as bytea),
			  now() - interval '1 minute' - (%1$d - i) * interval '5 milliseconds', false, 1
			from generate_series(1, %1$d) as i;
			update scheduled_tasks set picked = true, picked_by = 'node', last_heartbeat = execution_time, version = 2;
			delete from scheduled_tasks""";

	private static final String END_JOBRUNR_JOBS = """
			insert into jobrunr_jobs (id, version, jobasjson, jobsignature, state, createdat, updatedat)
			select cast(lpad(to_hex(i), 32, '0') as uuid), 1, repeat('x', 800), 'benchmark', 'ENQUEUED', at, at
			from generate_series(1, %1$d) as i
			cross join lateral (select now() - interval '1 minute' - (%1$d - i) * interval '5 milliseconds') as due (at);
			update jobrunr_jobs set state = 'PROCESSING', version = 2;
			update jobrunr_jobs set state = 'SUCCEEDED', version = 3""";

	@Override
	public String name() {
		return "old-snapshot";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		List<Integer> sizes = List.of(0, arguments.jobs(100_000), arguments.jobs(1_000_000));
		StringBuilder table = new StringBuilder(String.format(Locale.ROOT,
				"| blocks per job | no snapshot | %,d jobs after it | %,d jobs after it |%n|---|--:|--:|--:|%n",
				sizes.get(1), sizes.get(2)));
		try (Contender workhorse = new WorkhorseContender(database);
				Contender dbScheduler = new DbSchedulerContender(database);
				Contender jobRunr = new JobRunrContender(database)) {
			table.append(row(database, workhorse, endWorkhorseJobs("default", "null"), sizes)).append("\n");
			// the largest size would write gigabytes for JobRunr
			List<Integer> smaller = sizes.subList(0, 2);
			table.append(row(database, dbScheduler, END_DB_SCHEDULER_JOBS, smaller)).append(" not measured |\n");
			table.append(row(database, jobRunr, END_JOBRUNR_JOBS, smaller)).append(" not measured |\n");
		}
		return new Section(table + "\n" + JOBS_PER_SECOND + " jobs a second; all statements, polls included.", null);
	}

	/**
	 * Return the statements that end as many jobs as they are formatted with.
	 * @param key an expression for the concurrency key of the job {@code id}
	 */
	static String endWorkhorseJobs(String queue, String key) {
		return END_WORKHORSE_JOBS.replace("<queue>", queue).replace("<key>", key);
	}

	static void holdSnapshot(Connection report) throws SQLException {
		report.setAutoCommit(false);
		report.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		try (Statement statement = report.createStatement()) {
			statement.execute("select 1");
		}
	}

	private static String row(BenchmarkDatabase database, Contender contender, String endJobs, List<Integer> sizes)
			throws SQLException, InterruptedException {
		StringBuilder row = new StringBuilder("| " + contender.name() + " |");
		for (int ended : sizes) {
			contender.truncate();
			try (Connection report = database.pool(1).getConnection()) {
				if (ended > 0) {
					holdSnapshot(report);
					database.jdbc().execute(endJobs.formatted(ended));
					database.jdbc().execute("analyze");
				}
				// long enough for Workhorse's next sweep, and for two polls of JobRunr
				int sweep = (contender instanceof WorkhorseContender) ? ended / 20_000 + 1 : 0;
				int jobs = JOBS_PER_SECOND * Math.max(10, sweep);
				row.append(" %s |".formatted(Figures.number(blocksPerJob(database, contender, jobs))));
				System.out.println(row);
			}
		}
		contender.truncate();
		return row.toString();
	}

	private static double blocksPerJob(BenchmarkDatabase database, Contender contender, int jobs)
			throws InterruptedException {
		Semaphore ended = new Semaphore(0);
		contender.start((number) -> {
		}, (number) -> ended.release());
		send(contender, JOBS_PER_SECOND, ended);
		long before = blocks(database);
		send(contender, jobs, ended);
		long read = blocks(database) - before;
		contender.stop();
		return (double) read / jobs;
	}

	private static void send(Contender contender, int jobs, Semaphore ended) throws InterruptedException {
		long gap = Duration.ofSeconds(1).dividedBy(JOBS_PER_SECOND).toNanos();
		long next = System.nanoTime();
		for (int i = 0; i < jobs; i++) {
			next += gap;
			contender.enqueue(UUID.randomUUID().toString(), new Payload(i, "x".repeat(170)));
			TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
		}
		if (!ended.tryAcquire(jobs, 10, TimeUnit.MINUTES)) {
			throw new IllegalStateException(contender.name() + " did not run its jobs within 10 minutes");
		}
	}

	private static long blocks(BenchmarkDatabase database) {
		return Objects.requireNonNull(database.jdbc()
			.queryForObject("select sum(shared_blks_hit + shared_blks_read) from pg_stat_statements", Long.class));
	}

}
