package dev.workhorse.benchmarks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the systems in what round trips and commits decide: an enqueue, the delay
 * until the start, a backlog of short jobs, and steps.
 */
final class DistanceWorkload implements Workload {

	private static final List<JobSystem> SYSTEMS = List.of(JobSystem.WORKHORSE, JobSystem.DB_SCHEDULER,
			JobSystem.JOBRUNR, JobSystem.DBOS);

	@Override
	public String name() {
		return "distance";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		arguments.cases().check(SYSTEMS);
		List<JobSystem> systems = arguments.cases().of(SYSTEMS);
		DistanceCases cases = new DistanceCases(database, arguments);
		Map<Cell, Figures> cells = new LinkedHashMap<>();
		for (int round = -warmUpRounds(arguments); round < arguments.rounds(); round++) {
			for (JobSystem system : systems) {
				Map<String, Double> rows = measure(cases, system);
				System.out.printf("Round %d of %s: %s%n", round + 1, system.title(),
						rows.values().stream().map(Figures::precise).toList());
				if (round >= 0) {
					rows.forEach((row, value) -> cells.computeIfAbsent(new Cell(row, system), (cell) -> new Figures())
						.add(value));
				}
			}
		}
		systems.forEach((system) -> system.reset(database));
		return new Section(table(systems, cells), null);
	}

	private static int warmUpRounds(Arguments arguments) {
		return Math.min(1, arguments.warmUp());
	}

	private static Map<String, Double> measure(DistanceCases cases, JobSystem system) {
		Map<String, Double> rows = new LinkedHashMap<>();
		Latencies latencies = cases.latencies(system);
		rows.put("an enqueue adds to a transaction, ms", latencies.added());
		rows.put("start delay with a transaction, ms", latencies.startInTransaction());
		rows.put("start delay without one, ms", latencies.startAlone());
		for (int threads : List.of(Contender.WORKERS, DistanceCases.MAX_THREADS)) {
			rows.put("backlog on " + threads + " threads, jobs a second", cases.backlogRate(system, threads));
		}
		cases.stepMillis(system).ifPresent((millis) -> rows.put("a step, ms", millis));
		return rows;
	}

	private static String table(List<JobSystem> systems, Map<Cell, Figures> cells) {
		StringBuilder table = new StringBuilder("| case |");
		systems.forEach((system) -> table.append(" %s |".formatted(system.title())));
		table.append("\n|---|").append("--:|".repeat(systems.size()));
		for (String row : cells.keySet().stream().map(Cell::row).distinct().toList()) {
			table.append("%n| %s |".formatted(row));
			for (JobSystem system : systems) {
				Figures figures = cells.get(new Cell(row, system));
				table.append(" %s |".formatted((figures != null) ? figures.spread(Figures::precise) : "–"));
			}
		}
		return table.toString();
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; `--rounds %d %s`, %s.%n".formatted(machine, arguments.rounds(), arguments.sizeOptions(),
				(warmUpRounds(arguments) > 0) ? "after one round that does not count" : "without a warm-up");
	}

	private record Cell(String row, JobSystem system) {
	}

}
