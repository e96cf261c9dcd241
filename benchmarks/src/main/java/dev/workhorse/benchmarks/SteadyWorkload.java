package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Measures what a job costs the database from its request to its stored result, and to
 * its removal, when jobs arrive one by one at a steady rate.
 */
final class SteadyWorkload implements Workload {

	/** As Workhorse's default. Both start a job at once without waiting for a poll. */
	static final Duration POLL = Duration.ofSeconds(1);

	/** db-scheduler finds the jobs of another node only by polling. */
	static final Duration POLL_FOR_WEB_NODE = Duration.ofMillis(100);

	private static final List<Load> LOADS = List.of(new Load("200", 200, SteadyContender::enqueue, POLL),
			new Load("200, in a transaction", 200, SteadyContender::enqueueInTransaction, POLL),
			new Load("200, from a web node", 200, SteadyContender::enqueueOnWebNode, POLL_FOR_WEB_NODE),
			new Load("1,000", 1_000, SteadyContender::enqueue, POLL));

	private static final String HEADER = """
			| jobs a second | system | database CPU a job, µs | against db-scheduler | with retention, µs \
			| against db-scheduler | start delay, p50 ms | p99 ms | WAL bytes | statements | round trips |
			|---|---|---|---|---|---|---|---|---|---|---|
			""";

	private final SteadyFlow flow = new SteadyFlow();

	@Override
	public String name() {
		return "steady";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		database.jdbc().execute(Orders.CREATE);
		try (DbSchedulerContender peer = new DbSchedulerContender(database, POLL);
				SteadyContender workhorse = new WorkhorseContender(database)) {
			String settings = "\ndb-scheduler: %s. Beside a web node, it polls every %d ms.\nWorkhorse: %s."
				.formatted(peer.settings(), POLL_FOR_WEB_NODE.toMillis(), workhorse.settings());
			Side theirs = new Side(database, peer);
			Side ours = new Side(database, workhorse);
			Duration length = arguments.each().multipliedBy(SteadyFlow.LENGTH);
			for (int round = 0; round < arguments.rounds(); round++) {
				List<Side> turns = (round % 2 == 0) ? List.of(theirs, ours) : List.of(ours, theirs);
				Duration warmUp = length.dividedBy(2).multipliedBy((round == 0) ? 1 + arguments.warmUp() : 1);
				turns.forEach(Side::empty);
				for (Load load : LOADS) {
					peer.pollEvery(load.peerPoll());
					turns.forEach((side) -> side.measure(load, warmUp, length));
				}
				turns.forEach(Side::cleanUp);
			}
			peer.truncate();
			database.jdbc().execute("drop table orders");
			return new Section(table(theirs, ours) + settings, null);
		}
	}

	private static String table(Side theirs, Side ours) {
		StringBuilder table = new StringBuilder(HEADER);
		for (Load load : LOADS) {
			Row peer = theirs.row(load);
			Row own = ours.row(load);
			table.append(peer.cells(theirs.contender, "", ""))
				.append(own.cells(ours.contender, own.micros.against(peer.micros).ratio(),
						own.withRetention.against(peer.withRetention).ratio()));
		}
		return table.toString();
	}

	@FunctionalInterface
	private interface Request {

		void send(SteadyContender contender, String key, Payload payload);

	}

	private record Load(String name, int rate, Request request, Duration peerPoll) {

	}

	/**
	 * One system and its rows.
	 */
	private final class Side {

		private final BenchmarkDatabase database;

		private final SteadyContender contender;

		private final List<Row> rows = LOADS.stream().map(Row::new).toList();

		private long finishedJobs;

		private Side(BenchmarkDatabase database, SteadyContender contender) {
			this.database = database;
			this.contender = contender;
		}

		private Row row(Load load) {
			return this.rows.get(LOADS.indexOf(load));
		}

		private void empty() {
			this.contender.truncate();
			this.database.checkpoint();
			this.finishedJobs = 0;
		}

		private void measure(Load load, Duration warmUp, Duration length) {
			SteadyFlow jobs = SteadyWorkload.this.flow;
			BiConsumer<String, Payload> enqueue = (key, payload) -> load.request().send(this.contender, key, payload);
			this.contender.start(jobs::handle, (job) -> jobs.countEnd());
			this.finishedJobs += jobs.warmUp(enqueue, warmUp);
			Usage before = Usage.read(this.database.jdbc());
			Supplier<Duration> time = this.database.serverTimeFromNow();
			List<Double> delays = jobs.send(enqueue, load.rate(), length);
			row(load).add(delays, time.get(), Usage.read(this.database.jdbc()).since(before));
			this.finishedJobs += delays.size();
			this.contender.stop();
		}

		/**
		 * The rows share one clean-up, because a real one also spreads its fixed cost
		 * over thousands of jobs.
		 */
		private void cleanUp() {
			double micros = this.contender.cleanUp().toNanos() / 1e3 / this.finishedJobs;
			this.rows.forEach((row) -> row.withRetention.add(row.micros.last() + micros));
		}

	}

	/**
	 * The figures of one system under one load.
	 */
	private static final class Row {

		private final Load load;

		private final Figures micros = new Figures();

		private final Figures withRetention = new Figures();

		private final List<Double> delays = new ArrayList<>();

		private Usage used = Usage.NONE;

		private Row(Load load) {
			this.load = load;
		}

		private void add(List<Double> startDelays, Duration time, Usage usage) {
			this.micros.add(time.toNanos() / 1e3 / startDelays.size());
			this.used = this.used.plus(usage);
			this.delays.addAll(startDelays);
		}

		private String cells(Contender contender, String ratio, String ratioWithRetention) {
			return String.format(Locale.ROOT, "| %s | %s | %s | %s | %s | %s | %.1f | %.1f | %s |%n", this.load.name(),
					contender.name(), this.micros.spread(), ratio, this.withRetention.spread(), ratioWithRetention,
					Figures.percentile(this.delays, 0.5), Figures.percentile(this.delays, 0.99),
					this.used.perEach(this.delays.size()));
		}

	}

}
