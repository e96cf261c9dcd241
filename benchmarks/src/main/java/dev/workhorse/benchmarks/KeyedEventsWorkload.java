package dev.workhorse.benchmarks;

import java.util.stream.Stream;

import dev.workhorse.ConcurrencyKey;

/**
 * Compares the dispatch of events with and without concurrency keys. Nodes take turns at
 * the former, and share the latter.
 */
final class KeyedEventsWorkload implements Workload {

	private static final int NODES = 3;

	private static final int KEYS = 100;

	@Override
	public String name() {
		return "keyed-events";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		int events = arguments.jobs(20_000);
		EventBacklog backlog = new EventBacklog(database.pool(4),
				Stream.generate(database::workerPool).limit(NODES).toList());
		Figures plain = new Figures();
		Figures keyed = new Figures();
		for (int round = -Math.min(1, arguments.warmUp()); round < arguments.rounds(); round++) {
			double without = backlog.rate(events, (number) -> new Plain(customer(number), Payload.small(number)));
			double with = backlog.rate(events, (number) -> new Keyed(customer(number), Payload.small(number)));
			if (round >= 0) {
				plain.add(without);
				keyed.add(with);
			}
		}
		database.jdbc().execute("truncate workhorse.event, workhorse.subscription");
		return new Section("""
				| %,d events on %d nodes | dispatched a second | ratio |
				|---|--:|---|
				| without keys | %s | |
				| with %d keys | %s | %s |
				""".formatted(events, NODES, plain.spread(), KEYS, keyed.spread(), keyed.against(plain).ratio()), null);
	}

	private static String customer(int number) {
		return "customer-" + number % KEYS;
	}

	private record Plain(String customer, Payload rest) {
	}

	private record Keyed(@ConcurrencyKey String customer, Payload rest) {
	}

}
