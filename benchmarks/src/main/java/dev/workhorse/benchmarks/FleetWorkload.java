package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Measures what a job costs the database when several nodes share a queue, and jobs
 * arrive at random times.
 */
final class FleetWorkload implements Workload {

	private static final String PEER = "db-scheduler";

	private static final String WORKHORSE = "workhorse";

	private static final List<String> SYSTEMS = List.of(PEER, WORKHORSE);

	private static final List<Shape> SHAPES = List.of(new Shape("identical", 0, QueueLimit.NONE, SteadyWorkload.POLL),
			new Shape("workers", 2, QueueLimit.NONE, SteadyWorkload.POLL_FOR_WEB_NODE),
			new Shape("per-key", 0, QueueLimit.PER_KEY, null));

	private static final List<Integer> NODES = List.of(1, 3, 10);

	private static final List<Integer> RATES = List.of(200, 20);

	private static final int WARM_UP_RATE = 400;

	private static final String HEADER = """
			| shape | nodes | jobs a second | system | statements a job | database CPU a job, µs \
			| against db-scheduler | start delay, p50 ms | p99 ms |
			|---|--:|--:|---|--:|--:|--:|--:|--:|
			""";

	private final SteadyFlow flow = new SteadyFlow();

	/** The systems whose code has run in this JVM. */
	private final Set<String> compiled = new HashSet<>();

	@Override
	public String name() {
		return "fleet";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		Cases cases = arguments.cases();
		cases.check(SHAPES, NODES, RATES, SYSTEMS);
		database.jdbc().execute(Orders.CREATE);
		DbSchedulerContender.createTable(database);
		StringBuilder table = new StringBuilder(HEADER);
		for (Shape shape : cases.of(SHAPES)) {
			for (int nodes : cases.of(NODES)) {
				Map<String, Map<Integer, Result>> results = new LinkedHashMap<>();
				for (String system : cases.of(SYSTEMS)) {
					if (system.equals(WORKHORSE) || shape.peerPoll() != null) {
						results.put(system, measure(database, arguments, new Fleet(shape, nodes, system)));
					}
				}
				for (int rate : cases.of(RATES)) {
					Result peer = results.getOrDefault(PEER, Map.of()).get(rate);
					results.forEach((system, byRate) -> table.append("| %s | %d | %d | %s |%n".formatted(shape, nodes,
							rate, Objects.requireNonNull(byRate.get(rate)).cells(system, peer))));
				}
			}
		}
		database.jdbc().execute("drop table orders; truncate scheduled_tasks");
		return new Section(table.toString(), null);
	}

	private Map<Integer, Result> measure(BenchmarkDatabase database, Arguments arguments, Fleet fleet) {
		database.truncate();
		database.jdbc().execute("truncate orders, scheduled_tasks");
		database.checkpoint();
		List<FleetNode> nodes = new ArrayList<>();
		try {
			int webNodes = fleet.shape().webNodes();
			for (int i = 0; i < webNodes + fleet.nodes(); i++) {
				nodes.add(fleet.startNode(database, this.flow, i >= webNodes));
			}
			int accepting = (webNodes > 0) ? webNodes : nodes.size();
			BiConsumer<String, Payload> enqueue = (key, payload) -> nodes
				.get(ThreadLocalRandom.current().nextInt(accepting))
				.enqueue()
				.accept(key, payload);
			int compiling = (this.compiled.add(fleet.system())) ? arguments.warmUp() : 0;
			this.flow.sendAtRandom(enqueue, WARM_UP_RATE, arguments.each().multipliedBy(2L + compiling));
			Map<Integer, Result> results = new LinkedHashMap<>();
			for (int rate : arguments.cases().of(RATES)) {
				Result result = send(database, enqueue, rate, arguments.each().multipliedBy(SteadyFlow.LENGTH));
				result.statements()
					.print(fleet + " at " + rate + " a second, for each job", result.jobs(), arguments.statements());
				results.put(rate, result);
			}
			return results;
		}
		finally {
			nodes.parallelStream().forEach((node) -> node.stop().run());
			database.closePools();
		}
	}

	private Result send(BenchmarkDatabase database, BiConsumer<String, Payload> enqueue, int rate, Duration length) {
		Statements.reset(database.jdbc());
		Supplier<Duration> time = database.serverTimeFromNow();
		List<Double> delays = this.flow.sendAtRandom(enqueue, rate, length);
		return new Result(delays, time.get(), Statements.read(database.jdbc()));
	}

	/**
	 * How a fleet is laid out.
	 *
	 * @param name its word for {@code --case}
	 * @param webNodes how many further nodes accept the jobs; if none, the workers do
	 * @param limit the limit of its queue
	 * @param peerPoll how often db-scheduler polls, {@code null} if it lacks the feature
	 */
	private record Shape(String name, int webNodes, QueueLimit limit, @Nullable Duration peerPoll) {

		@Override
		public String toString() {
			return this.name;
		}

	}

	private record Fleet(Shape shape, int nodes, String system) {

		FleetNode startNode(BenchmarkDatabase database, SteadyFlow flow, boolean works) {
			return (this.system.equals(PEER))
					? FleetNode.dbScheduler(database, flow, Objects.requireNonNull(this.shape.peerPoll()), works)
					: FleetNode.workhorse(database, flow, this.shape.limit(), works);
		}

	}

	private record Result(List<Double> delays, Duration time, Statements statements) {

		int jobs() {
			return this.delays.size();
		}

		double micros() {
			return this.time.toNanos() / 1e3 / jobs();
		}

		String cells(String system, @Nullable Result peer) {
			boolean own = system.equals(WORKHORSE);
			String ratio = (own && peer != null) ? String.format(Locale.ROOT, "**%.2f**", micros() / peer.micros())
					: "";
			return String.format(Locale.ROOT, "%s | %.1f | %,.0f | %s | %.1f | %.1f", (own) ? "Workhorse" : system,
					(double) this.statements.calls() / jobs() - Orders.STATEMENTS, micros(), ratio,
					Figures.percentile(this.delays, 0.5), Figures.percentile(this.delays, 0.99));
		}

	}

}
