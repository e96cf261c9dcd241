package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;

/**
 * The database cost of a lone job in a queue with a limit, long after somebody took a
 * snapshot. The jobs in between end as in {@link OldSnapshotWorkload}.
 */
final class OldSnapshotLimitsWorkload implements Workload {

	private static final List<QueueLimit> LIMITS = List.of(QueueLimit.values());

	/** The other limits cost about as much as one of these, and need {@code --case}. */
	private static final List<QueueLimit> DEFAULT_LIMITS = List.of(QueueLimit.NONE, QueueLimit.ORDERED,
			QueueLimit.RATE_PER_KEY);

	private static final Duration GAP = Duration.ofMillis(50);

	/** How many times {@code --millis} a round lasts without a snapshot. */
	private static final int LENGTH = 2;

	/** The same under a snapshot, where a round of default length has two sweeps. */
	private static final int LENGTH_UNDER_SNAPSHOT = 5;

	/** Each start of a lone job is logged, and removed by a clean-up. */
	private static final String LOG_STARTS = """
			insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
			select queue, %s, created_at, 0, 1, created_at + interval '1 second' from workhorse.job;
			delete from workhorse.start_log""";

	@Override
	public String name() {
		return "old-snapshot-limits";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		arguments.cases().check(LIMITS);
		int ended = arguments.jobs(100_000);
		StringBuilder table = new StringBuilder(String.format(Locale.ROOT, """
				| limit | no snapshot: database CPU, µs | blocks | %,d jobs after one: CPU, µs | blocks | ratio |
				|---|--:|--:|--:|--:|--:|
				""", ended));
		WarmUp warmUp = new WarmUp(arguments);
		for (QueueLimit limit : (arguments.cases().words().isEmpty()) ? DEFAULT_LIMITS : arguments.cases().of(LIMITS)) {
			database.truncate();
			database.jdbc().execute("truncate workhorse.start_log");
			Rounds without = measure(database, arguments, warmUp, limit, false);
			database.truncate();
			try (Connection report = database.pool(1).getConnection()) {
				OldSnapshotWorkload.holdSnapshot(report);
				endJobs(database, limit, ended);
				Rounds with = measure(database, arguments, warmUp, limit, true);
				table.append("| %s | %s | %s | %s |%n".formatted(limit.cell(), without.cells(), with.cells(),
						with.micros().against(without.micros()).ratio()));
			}
			database.closePools();
		}
		return new Section(table + warmUp.note(), null);
	}

	private static void endJobs(BenchmarkDatabase database, QueueLimit limit, int jobs) {
		String key = "'key-' || abs(mod(hashtext(id::text), %d))".formatted(WorkhorseNode.KEYS);
		database.jdbc().execute(OldSnapshotWorkload.endWorkhorseJobs(queue(limit), key).formatted(jobs));
		if (limit == QueueLimit.RATE || limit == QueueLimit.RATE_PER_KEY) {
			database.jdbc().execute(LOG_STARTS.formatted((limit == QueueLimit.RATE) ? "''" : key));
		}
		database.jdbc().execute("analyze");
	}

	/**
	 * A limit is stored, so each has a queue of its own.
	 */
	private static String queue(QueueLimit limit) {
		return "lone-" + limit;
	}

	private static Rounds measure(BenchmarkDatabase database, Arguments arguments, WarmUp warmUp, QueueLimit limit,
			boolean underSnapshot) throws InterruptedException {
		database.checkpoint();
		Semaphore ended = new Semaphore(0);
		Workhorse node = start(database, limit, ended);
		try {
			String name = limit.cell() + ((underSnapshot) ? " under a snapshot" : "");
			warmUp.run(name, () -> {
				Supplier<Duration> time = database.serverTimeFromNow();
				return send(node, queue(limit), ended, arguments.each()) * 1e9 / time.get().toNanos();
			});
			Duration length = arguments.each().multipliedBy((underSnapshot) ? LENGTH_UNDER_SNAPSHOT : LENGTH);
			Rounds rounds = new Rounds(new Figures(), new Figures());
			for (int round = 0; round < arguments.rounds(); round++) {
				Statements.reset(database.jdbc());
				Supplier<Duration> time = database.serverTimeFromNow();
				int jobs = send(node, queue(limit), ended, length);
				rounds.micros().add(time.get().toNanos() / 1e3 / jobs);
				Statements statements = Statements.read(database.jdbc());
				rounds.blocks().add((double) statements.blocks() / jobs);
				statements.print(name + ", for each of " + jobs + " jobs", jobs, arguments.statements());
			}
			return rounds;
		}
		finally {
			node.stop(Duration.ofSeconds(10));
		}
	}

	private static Workhorse start(BenchmarkDatabase database, QueueLimit limit, Semaphore ended) {
		Workhorse node = limit.set(Workhorse.builder(database.pool(2)), queue(limit))
			.workerDataSource(database.workerPool())
			.workOn(JobOptions.DEFAULT_QUEUE, 0)
			.workOn(queue(limit), Contender.WORKERS)
			.maintenanceInterval(Duration.ofDays(1))
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					ended.release();
				}
			})
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> null))
			.build();
		node.start();
		return node;
	}

	/**
	 * Each job waits for the one before, so that slow claims cannot share their cost.
	 */
	private static int send(Workhorse node, String queue, Semaphore ended, Duration length)
			throws InterruptedException {
		long end = System.nanoTime() + length.toNanos();
		int jobs = 0;
		do {
			String key = "key-" + ThreadLocalRandom.current().nextInt(WorkhorseNode.KEYS);
			node.queue()
				.enqueue(WorkhorseContender.TYPE, Payload.small(jobs++),
						EnqueueOptions.defaults().queue(queue).concurrencyKey(key));
			if (!ended.tryAcquire(2, TimeUnit.MINUTES)) {
				throw new IllegalStateException("A job of " + queue + " did not end within 2 minutes");
			}
			TimeUnit.NANOSECONDS.sleep(GAP.toNanos());
		}
		while (System.nanoTime() - end < 0);
		return jobs;
	}

	private record Rounds(Figures micros, Figures blocks) {

		String cells() {
			return this.micros.spread() + " | " + Figures.number(this.blocks.median());
		}

	}

}
