package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * The database cost of a lone job in a queue with a limit, long after somebody took a
 * snapshot. The jobs in between end as in {@link OldSnapshot}.
 */
final class OldSnapshotLimitsWorkload implements Workload {

	private static final List<QueueLimit> LIMITS = List.of(QueueLimit.values());

	/** The other limits cost about as much as one of these, and need {@code --case}. */
	private static final List<QueueLimit> DEFAULT_LIMITS = List.of(QueueLimit.NONE, QueueLimit.ORDERED,
			QueueLimit.RATE_PER_KEY);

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
				OldSnapshot.hold(report);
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
		database.jdbc().execute(OldSnapshot.endJobs(LoneJobs.queue(limit), key).formatted(jobs));
		if (limit == QueueLimit.RATE || limit == QueueLimit.RATE_PER_KEY) {
			database.jdbc().execute(LOG_STARTS.formatted((limit == QueueLimit.RATE) ? "''" : key));
		}
		database.jdbc().execute("analyze");
	}

	private static Rounds measure(BenchmarkDatabase database, Arguments arguments, WarmUp warmUp, QueueLimit limit,
			boolean underSnapshot) throws InterruptedException {
		database.checkpoint();
		try (LoneJobs node = new LoneJobs(database, limit)) {
			String name = limit.cell() + ((underSnapshot) ? " under a snapshot" : "");
			warmUp.run(name, () -> {
				Supplier<Duration> time = database.serverTimeFromNow();
				return node.send(arguments.each()) * 1e9 / time.get().toNanos();
			});
			Duration length = arguments.each().multipliedBy((underSnapshot) ? LENGTH_UNDER_SNAPSHOT : LENGTH);
			Rounds rounds = new Rounds(new Figures(), new Figures());
			for (int round = 0; round < arguments.rounds(); round++) {
				Statements.reset(database.jdbc());
				Supplier<Duration> time = database.serverTimeFromNow();
				int jobs = node.send(length);
				rounds.micros().add(time.get().toNanos() / 1e3 / jobs);
				Statements statements = Statements.read(database.jdbc());
				rounds.blocks().add((double) statements.blocks() / jobs);
				statements.print(name + ", for each of " + jobs + " jobs", jobs, arguments.statements());
			}
			return rounds;
		}
	}

	private record Rounds(Figures micros, Figures blocks) {

		String cells() {
			return this.micros.spread() + " | " + Figures.number(this.blocks.median());
		}

	}

}
