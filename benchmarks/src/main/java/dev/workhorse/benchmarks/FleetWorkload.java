package dev.workhorse.benchmarks;

import java.util.List;
import java.util.StringJoiner;

/**
 * Measures how more nodes and a limit per key change the database's work for a job that
 * is enqueued in a transaction.
 */
final class FleetWorkload implements Workload {

	private static final int NODES = 10;

	private static final int WEB_NODES = 2;

	private static final List<JobSystem> SYSTEMS = List.of(JobSystem.WORKHORSE, JobSystem.DB_SCHEDULER);

	private static final List<QueueLimit> LIMITS = List.of(QueueLimit.NONE, QueueLimit.PER_KEY, QueueLimit.ORDERED);

	private static final String IDENTICAL = "identical";

	private static final String WORKERS = "workers";

	private static final List<String> SHAPES = List.of(IDENTICAL, WORKERS);

	/** Is measured for the ratios, but has no row: {@code steady} has its figures. */
	private static final Fleet ONE_NODE = workhorse(1, 0, QueueLimit.NONE);

	private static final String HEADER = "| nodes | system | " + FleetComparison.COLUMNS
			+ " |\n|---|---|--:|---|--:|--:|--:|--:|\n";

	@Override
	public String name() {
		return "fleet";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		List<Fleet> fleets = fleets(arguments);
		FleetComparison comparison = new FleetComparison(database, arguments, fleets).run();
		StringBuilder table = new StringBuilder(HEADER);
		for (Fleet fleet : fleets) {
			if (!fleet.equals(ONE_NODE) || !arguments.cases().words().isEmpty()) {
				String limit = (fleet.limit() != QueueLimit.NONE) ? ", " + fleet.limit().cell() : "";
				table.append("| %s | %s | %s |%n".formatted(fleet.nodes(), fleet.system().title() + limit,
						comparison.cells(fleet, ratios(comparison, fleet))));
			}
		}
		DbSchedulerNode.reset(database);
		return new Section(table + comparison.warmUpNote(), null);
	}

	private static List<Fleet> fleets(Arguments arguments) {
		int many = (int) Math.max(2, NODES * Math.min(1, arguments.scale()));
		List<Fleet> all = List.of(ONE_NODE, workhorse(1, 0, QueueLimit.PER_KEY), workhorse(1, 0, QueueLimit.ORDERED),
				dbScheduler(many, 0), workhorse(many, 0, QueueLimit.NONE), workhorse(many, 0, QueueLimit.PER_KEY),
				workhorse(many, 0, QueueLimit.ORDERED), dbScheduler(many, WEB_NODES),
				workhorse(many, WEB_NODES, QueueLimit.NONE));
		Cases cases = arguments.cases();
		List<Integer> nodes = List.of(1, many);
		cases.check(SHAPES, nodes, LIMITS, SYSTEMS);
		return all.stream()
			.filter((fleet) -> cases.of(SHAPES).contains((fleet.webNodes() > 0) ? WORKERS : IDENTICAL)
					&& cases.of(nodes).contains(fleet.workers()) && cases.of(LIMITS).contains(fleet.limit())
					&& cases.of(SYSTEMS).contains(fleet.system()))
			.toList();
	}

	private static String ratios(FleetComparison comparison, Fleet fleet) {
		StringJoiner ratios = new StringJoiner("<br>");
		for (Baseline baseline : baselines(fleet)) {
			if (comparison.contains(baseline.fleet())) {
				ratios.add(comparison.costs(fleet).against(comparison.costs(baseline.fleet()), baseline.name()));
			}
		}
		return ratios.toString();
	}

	private static List<Baseline> baselines(Fleet fleet) {
		if (fleet.system() != JobSystem.WORKHORSE || fleet.equals(ONE_NODE)) {
			return List.of();
		}
		if (fleet.limit() != QueueLimit.NONE) {
			return List.of(new Baseline("no limit", workhorse(fleet.workers(), 0, QueueLimit.NONE)));
		}
		return List.of(new Baseline("one node", ONE_NODE),
				new Baseline(JobSystem.DB_SCHEDULER.title(), dbScheduler(fleet.workers(), fleet.webNodes())));
	}

	private static Fleet workhorse(int workers, int webNodes, QueueLimit limit) {
		return new Fleet(JobSystem.WORKHORSE, workers, webNodes, limit, true);
	}

	private static Fleet dbScheduler(int workers, int webNodes) {
		return new Fleet(JobSystem.DB_SCHEDULER, workers, webNodes, QueueLimit.NONE, true);
	}

	private record Baseline(String name, Fleet fleet) {

	}

}
