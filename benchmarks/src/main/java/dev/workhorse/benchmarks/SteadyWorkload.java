package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import dev.workhorse.testsupport.Polling;

/**
 * Measures what a job costs the database from its request to its stored result, when jobs
 * arrive one by one at a steady rate.
 */
final class SteadyWorkload implements Workload {

	private static final List<Integer> RATES = List.of(200, 1_000);

	private static final Duration HANDLER = Duration.ofMillis(10);

	/** As Workhorse's default. Both start a job at once without waiting for a poll. */
	private static final Duration POLL = Duration.ofSeconds(1);

	/** Processor time is counted in ticks, so a measurement needs many jobs. */
	private static final int LENGTH = 4;

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final AtomicLong numbers = new AtomicLong();

	private final AtomicLong ended = new AtomicLong();

	private final Map<Long, Long> sent = new ConcurrentHashMap<>();

	private final Queue<Double> delays = new ConcurrentLinkedQueue<>();

	@Override
	public String name() {
		return "steady";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		Duration length = arguments.each().multipliedBy(LENGTH);
		List<Row> theirs = RATES.stream().map(Row::new).toList();
		List<Row> ours = RATES.stream().map(Row::new).toList();
		try (Contender peer = new DbSchedulerContender(database, POLL);
				Contender workhorse = new WorkhorseContender(database)) {
			for (int round = 0; round < arguments.rounds(); round++) {
				Duration warmUp = length.multipliedBy((round == 0) ? arguments.warmUp() : 1);
				round(database, peer, theirs, warmUp, length);
				round(database, workhorse, ours, warmUp, length);
			}
			StringBuilder table = new StringBuilder("| jobs a second | system | database CPU a job, µs |"
					+ " against db-scheduler | start delay, p50 ms | p99 ms | WAL bytes | statements | round trips |\n"
					+ "|---|---|---|---|---|---|---|---|---|\n");
			for (int i = 0; i < RATES.size(); i++) {
				table.append(theirs.get(i).cells(peer, ""))
					.append(ours.get(i).cells(workhorse, ours.get(i).micros.against(theirs.get(i).micros).ratio()));
			}
			return new Section(
					table + "\ndb-scheduler: %s.\nWorkhorse: %s.".formatted(peer.settings(), workhorse.settings()),
					null);
		}
	}

	private void round(BenchmarkDatabase database, Contender contender, List<Row> rows, Duration warmUp,
			Duration length) {
		contender.truncate();
		database.checkpoint();
		contender.start(this::handle, (job) -> this.ended.incrementAndGet());
		// new connections fill their caches and make their plans
		send(contender, RATES.get(RATES.size() - 1), warmUp);
		for (Row row : rows) {
			this.delays.clear();
			Usage before = Usage.read(database.jdbc());
			Supplier<Duration> time = database.serverTimeFromNow();
			long jobs = send(contender, row.rate, length);
			row.micros.add(time.get().toNanos() / 1e3 / jobs);
			row.used = row.used.plus(Usage.read(database.jdbc()).since(before));
			row.delays.addAll(this.delays);
		}
		contender.stop();
		contender.truncate();
	}

	private void handle(long number) {
		this.delays.add((System.nanoTime() - Objects.requireNonNull(this.sent.remove(number))) / 1e6);
		LockSupport.parkNanos(HANDLER.toNanos());
	}

	/**
	 * Send jobs for a while, and wait until all have ended.
	 * @return how many were sent
	 */
	private long send(Contender contender, int rate, Duration length) {
		long first = this.numbers.get();
		ScheduledExecutorService producers = Producers.start(rate, (ignored) -> {
			long number = this.numbers.incrementAndGet();
			this.sent.put(number, System.nanoTime());
			contender.enqueue("steady-" + number, Payload.small(number));
		});
		LockSupport.parkNanos(length.toNanos());
		producers.shutdown();
		Polling.await("all jobs have ended")
			.atMost(PATIENCE)
			.until(() -> producers.isTerminated() && this.ended.get() == this.numbers.get());
		return this.numbers.get() - first;
	}

	/**
	 * The figures of one system at one rate.
	 */
	private static final class Row {

		private final int rate;

		private final Figures micros = new Figures();

		private final List<Double> delays = new ArrayList<>();

		private Usage used = Usage.NONE;

		private Row(int rate) {
			this.rate = rate;
		}

		private String cells(Contender contender, String ratio) {
			return String.format(Locale.ROOT, "| %,d | %s | %s | %s | %.1f | %.1f | %s |%n", this.rate,
					contender.name(), this.micros.spread(), ratio, Figures.percentile(this.delays, 0.5),
					Figures.percentile(this.delays, 0.99), this.used.perEach(this.delays.size()));
		}

	}

}
