package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.function.Supplier;

import dev.workhorse.testsupport.ChildJvm;

/**
 * Few and many events from one statement, for a node with a small heap.
 */
final class SqlEventsWorkload implements Workload {

	private static final String EMIT = """
			select count(workhorse.emit(?, jsonb_build_object('number', n, 'text', repeat('x', 170))))
			from generate_series(1, ?) as n""";

	@Override
	public String name() {
		return "sql-events";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		Size few = new Size(arguments.jobs(10_000));
		Size many = new Size(arguments.jobs(100_000));
		new Size(few.events).measure(database);
		for (int round = 0; round < arguments.rounds(); round++) {
			few.measure(database);
			many.measure(database);
		}
		return new Section(
				"""
						| events from one statement, one subscriber with `-Xmx256m` | %,d | %,d | ratio |
						|---|--:|--:|--:|
						""".formatted(few.events, many.events) + row("µs to emit each", few.emitting, many.emitting)
						+ row("µs of database CPU for each, until its job has ended", few.serverTime, many.serverTime)
						+ row("µs for each, from the commit until all jobs have ended", few.running, many.running),
				null);
	}

	private static String row(String name, Figures few, Figures many) {
		return "| %s | %s | %s | %s |%n".formatted(name, few.spread(), many.spread(), many.against(few).ratio());
	}

	/**
	 * The figures for one number of events.
	 */
	private static final class Size {

		private final int events;

		private final Figures emitting = new Figures();

		private final Figures running = new Figures();

		private final Figures serverTime = new Figures();

		Size(int events) {
			this.events = events;
		}

		void measure(BenchmarkDatabase database) {
			database.truncate();
			try (ChildJvm node = ChildJvm.of(SqlEventsNode.class)
				.jvmArgs("-Xmx256m")
				.args(database.jdbcUrl(), Integer.toString(this.events))
				.start()) {
				node.awaitLine("working");
				Supplier<Duration> used = database.serverTimeFromNow();
				long start = System.nanoTime();
				database.jdbc().queryForList(EMIT, SqlEventsNode.EVENT, this.events);
				long committed = System.nanoTime();
				node.awaitLine("done");
				this.running.add(microsForEach(System.nanoTime() - committed));
				this.emitting.add(microsForEach(committed - start));
				this.serverTime.add(microsForEach(used.get().toNanos()));
			}
		}

		private double microsForEach(long nanos) {
			return nanos / 1e3 / this.events;
		}

	}

}
