package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Workhorse;

/**
 * The blocks that a lone job reads while its queue has a backlog of a paused type.
 */
final class PausedWorkload implements Workload {

	private static final List<QueueLimit> LIMITS = List.of(QueueLimit.NONE, QueueLimit.PER_KEY, QueueLimit.ORDERED);

	/** How many times {@code --millis} a case lasts, which covers two full scans. */
	private static final int LENGTH = 5;

	/** An hour old, with other keys than the lone jobs, which would wait in order. */
	private static final String FILL = """
			with job as (
			  insert into workhorse.job (id, queue, type, payload, priority, concurrency_key, options, created_at)
			  select gen_random_uuid(), ?, ?, '{}', 0, 'paused-' || i % 1000,
			    '{"maxAttempts": "25", "retryPolicy": "polynomial"}', now() - interval '1 hour' + i * interval '1 ms'
			  from generate_series(1, ?) as i
			  returning *
			)
			insert into workhorse.job_run (job_id, queue, type, state, priority, concurrency_key, run_at)
			select id, queue, type, 'ready', 0, concurrency_key, created_at from job
			""";

	@Override
	public String name() {
		return "paused";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		arguments.cases().check(LIMITS);
		int few = arguments.jobs(20_000);
		int many = arguments.jobs(100_000);
		StringBuilder table = new StringBuilder(String.format(Locale.ROOT, """
				| limit | no pause | %2$,d paused, after a vacuum | %1$,d under an old snapshot | %2$,d under one |
				|---|--:|--:|--:|--:|
				""", few, many));
		for (QueueLimit limit : arguments.cases().of(LIMITS)) {
			table.append("| %s | %s | %s | %s | %s |%n".formatted(limit.cell(),
					measure(database, arguments, limit, 0, false), measure(database, arguments, limit, many, false),
					measure(database, arguments, limit, few, true), measure(database, arguments, limit, many, true)));
		}
		return new Section(table.toString(), null);
	}

	// Measures each case once, so --rounds and --warm-up do not apply.
	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; `%s`.%n".formatted(machine, arguments.sizeOptions());
	}

	/**
	 * Return the blocks for each job: those of its claims, and of all statements.
	 */
	private static String measure(BenchmarkDatabase database, Arguments arguments, QueueLimit limit, int paused,
			boolean underSnapshot) throws SQLException, InterruptedException {
		fill(database, limit, paused);
		try (Connection report = database.pool(1).getConnection()) {
			if (underSnapshot) {
				OldSnapshot.hold(report);
			}
			try (LoneJobs node = new LoneJobs(database, limit)) {
				awaitParking(database, paused);
				database.jdbc().execute("vacuum (analyze) workhorse.job_run");
				node.send(arguments.each());
				Statements.reset(database.jdbc());
				int jobs = node.send(arguments.each().multipliedBy(LENGTH));
				Statements statements = Statements.read(database.jdbc());
				statements.print("%s, %d paused, for each job".formatted(limit, paused), jobs, arguments.statements());
				return "%s; %s".formatted(Figures.number((double) statements.blocksOfClaims() / jobs),
						Figures.number((double) statements.blocks() / jobs));
			}
		}
		finally {
			database.closePools();
			database.jdbc().execute("truncate workhorse.part_pause");
		}
	}

	private static void fill(BenchmarkDatabase database, QueueLimit limit, int paused) {
		database.truncate();
		if (paused > 0) {
			Workhorse.builder(database.dataSource())
				.build()
				.jobs()
				.partPauses()
				.pause(QueuePart.ofType(LoneJobs.queue(limit), LoneJobs.OTHER_TYPE), new Audit("benchmark", "harmful"));
			database.jdbc().update(FILL, LoneJobs.queue(limit), LoneJobs.OTHER_TYPE, paused);
		}
		database.jdbc().execute("analyze workhorse.job, workhorse.job_run");
	}

	private static void awaitParking(BenchmarkDatabase database, int paused) throws InterruptedException {
		long start = System.nanoTime();
		while (!database.jdbc().queryForList("select 1 from workhorse.job_run where priority = 0 limit 1").isEmpty()) {
			if (System.nanoTime() - start > Duration.ofMinutes(5).toNanos()) {
				throw new IllegalStateException("The paused jobs were not parked within 5 minutes");
			}
			TimeUnit.MILLISECONDS.sleep(200);
		}
		System.out.printf(Locale.ROOT, "Parked %,d jobs in %.1f s%n", paused, (System.nanoTime() - start) / 1e9);
	}

}
