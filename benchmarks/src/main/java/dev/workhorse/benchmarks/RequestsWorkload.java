package dev.workhorse.benchmarks;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.LongStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.runtime.Workhorse;

/**
 * Compares how each system accepts a job with a new key, and how it answers a repeat. No
 * node runs the jobs. A second table has {@link ReturningKeys}.
 */
final class RequestsWorkload implements Workload {

	private static final int THREADS = 16;

	/** The numbers of threads at which new keys are measured. */
	private static final List<Integer> NEW_KEY_THREADS = List.of(1, THREADS);

	private static final String NEW_KEY = "new-key";

	private static final String REPEAT = "repeat";

	private static final String RETURNING_KEY = "returning-key";

	private static final List<String> KINDS = List.of(NEW_KEY, REPEAT, RETURNING_KEY);

	/** One thread comes first, because it leaves a core to the JIT compiler. */
	private static final List<Request> REQUESTS = List.of(new Request(NEW_KEY, 1), new Request(NEW_KEY, THREADS),
			new Request(REPEAT, THREADS));

	private static final List<JobSystem> SYSTEMS = List.of(JobSystem.values());

	/** Far more than a node of Workhorse remembers, so each repeat is new to the node. */
	private static final int REPEATED_KEYS = 50_000;

	/** The peers remember no keys, and get theirs one by one. */
	private static final int REPEATED_KEYS_OF_PEERS = 5_000;

	private static final String HEADER = """
			| request | threads | system | a second | database CPU, µs | ratio | WAL bytes | round trips |
			|---|--:|---|--:|--:|---|--:|--:|
			""";

	private final AtomicLong numbers = new AtomicLong(REPEATED_KEYS);

	@Override
	public String name() {
		return "requests";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		Cases cases = arguments.cases();
		cases.check(KINDS, NEW_KEY_THREADS, SYSTEMS);
		List<Request> requests = REQUESTS.stream()
			.filter((request) -> cases.of(KINDS).contains(request.kind())
					&& cases.of(NEW_KEY_THREADS).contains(request.threads()))
			.toList();
		StringJoiner tables = new StringJoiner("\n");
		if (!requests.isEmpty()) {
			tables.add(compareWithPeers(database, arguments, requests));
		}
		if (cases.of(KINDS).contains(RETURNING_KEY) && cases.of(SYSTEMS).contains(JobSystem.WORKHORSE)) {
			tables.add(new ReturningKeys(database, arguments).table());
		}
		return new Section(tables.toString(), null);
	}

	private String compareWithPeers(BenchmarkDatabase database, Arguments arguments, List<Request> requests) {
		Cases cases = arguments.cases();
		Map<JobSystem, FleetNode> nodes = new EnumMap<>(JobSystem.class);
		for (JobSystem system : cases.of(SYSTEMS)) {
			system.reset(database);
			nodes.put(system, system.startWebNode(database, database.pool(THREADS)));
		}
		// autovacuum would otherwise clean up after one system while another is measured
		Comparison comparison = new Comparison(database, arguments, () -> database.jdbc().execute("vacuum (analyze)"));
		for (Request request : requests) {
			nodes.forEach((system, node) -> comparison.add(request.name(system), request.threads(),
					(request.kind().equals(REPEAT)) ? repeats(database, arguments, system, node) : newKeys(node)));
		}
		database.checkpoint();
		comparison.run();
		nodes.forEach((system, node) -> {
			node.close();
			system.reset(database);
		});
		StringBuilder table = new StringBuilder(HEADER);
		requests.forEach((request) -> table.append(rows(comparison, request, cases.of(SYSTEMS))));
		return table + comparison.warmUpNote();
	}

	private IntSupplier newKeys(FleetNode node) {
		return () -> enqueue(node, this.numbers.getAndIncrement());
	}

	private IntSupplier repeats(BenchmarkDatabase database, Arguments arguments, JobSystem system, FleetNode node) {
		int keys = Math.min(REPEATED_KEYS,
				arguments.jobs((system == JobSystem.WORKHORSE) ? REPEATED_KEYS : REPEATED_KEYS_OF_PEERS));
		if (system == JobSystem.WORKHORSE) {
			acceptOnAnotherNode(database, keys);
		}
		else {
			LongStream.range(0, keys).forEach((number) -> enqueue(node, number));
		}
		return () -> enqueue(node, this.numbers.getAndIncrement() % keys);
	}

	private static void acceptOnAnotherNode(BenchmarkDatabase database, int keys) {
		Queue queue = Workhorse.builder(database.dataSource()).build().queue();
		for (int first = 0; first < keys; first += WorkhorseContender.BATCH) {
			queue.enqueueAll(LongStream.range(first, Math.min(keys, first + WorkhorseContender.BATCH))
				.mapToObj((number) -> new EnqueueRequest(WorkhorseContender.TYPE, Payload.small(number),
						EnqueueOptions.idempotencyKey(key(number))))
				.toList());
		}
	}

	private static int enqueue(FleetNode node, long number) {
		node.enqueue(key(number), Payload.small(number));
		return 1;
	}

	private static String key(long number) {
		return "job-" + number;
	}

	private static String rows(Comparison comparison, Request request, List<JobSystem> systems) {
		Map<JobSystem, Costs> measured = new EnumMap<>(JobSystem.class);
		systems.forEach((system) -> measured.put(system, comparison.costs(request.name(system), request.threads())));
		StringBuilder rows = new StringBuilder();
		measured.forEach((system,
				costs) -> rows.append("| %s | %d | %s | %s | %s | %s | %s |%n".formatted(request.title(),
						request.threads(), system.title(),
						comparison.rates(request.name(system), request.threads()).spread(), costs.cpuCell(),
						(system == JobSystem.WORKHORSE) ? costs.againstPeers(measured) : "", costs.trafficCells())));
		return rows.toString();
	}

	private record Request(String kind, int threads) {

		String title() {
			return this.kind.replace('-', ' ');
		}

		String name(JobSystem system) {
			return system.title() + "'s " + title();
		}

	}

}
