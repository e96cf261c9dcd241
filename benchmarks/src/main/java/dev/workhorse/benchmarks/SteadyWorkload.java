package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures the database's work for a whole job on one node of each system, when jobs
 * arrive one by one.
 */
final class SteadyWorkload implements Workload {

	private static final String TRANSACTION = "transaction";

	private static final List<String> WAYS = List.of(TRANSACTION, "no-transaction");

	private static final List<Integer> RATES = List.of(Fleet.USUAL_RATE, 50);

	private static final List<JobSystem> SYSTEMS = List.of(JobSystem.values());

	private static final String HEADER = "| enqueued | jobs a second | system | " + FleetComparison.COLUMNS
			+ " |\n|---|--:|---|--:|---|--:|--:|--:|--:|\n";

	private static final String SETTINGS = """

			Each system has a pool of %d connections. Workhorse: %s.
			JobRunr: %s. DBOS: %s.
			db-scheduler: %s.
			""".formatted(FleetLauncher.POOL, WorkhorseContender.SETTINGS, JobRunrContender.SETTINGS, DbosNode.SETTINGS,
			DbSchedulerContender.settings(DbSchedulerNode.POLL));

	@Override
	public String name() {
		return "steady";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		Cases cases = arguments.cases();
		cases.check(WAYS, RATES, SYSTEMS);
		List<Fleet> fleets = new ArrayList<>();
		for (String way : cases.of(WAYS)) {
			for (int rate : cases.of(RATES)) {
				cases.of(SYSTEMS).forEach((system) -> fleets.add(oneNode(system, way.equals(TRANSACTION), rate)));
			}
		}
		FleetComparison comparison = new FleetComparison(database, arguments, fleets).run();
		StringBuilder table = new StringBuilder(HEADER);
		fleets.forEach((fleet) -> table.append("| %s | %d | %s | %s |%n".formatted(way(fleet), fleet.rate(),
				fleet.system().title(), comparison.cells(fleet, ratios(comparison, fleet)))));
		table.append(comparison.warmUpNote());
		if (cases.of(SYSTEMS).contains(JobSystem.WORKHORSE)) {
			table.append(retention(database));
		}
		cases.of(SYSTEMS).forEach((system) -> system.reset(database));
		return new Section(table + SETTINGS, null);
	}

	private static Fleet oneNode(JobSystem system, boolean inTransaction, int rate) {
		return new Fleet(system, 1, 0, QueueLimit.NONE, inTransaction, rate);
	}

	private static String way(Fleet fleet) {
		if (!fleet.inTransaction()) {
			return "alone";
		}
		return (fleet.system() == JobSystem.JOBRUNR) ? "after the commit" : "in a transaction";
	}

	private static String ratios(FleetComparison comparison, Fleet fleet) {
		if (fleet.system() != JobSystem.WORKHORSE) {
			return "";
		}
		Map<JobSystem, Costs> measured = new EnumMap<>(JobSystem.class);
		for (JobSystem system : SYSTEMS) {
			Fleet peer = oneNode(system, fleet.inTransaction(), fleet.rate());
			if (comparison.contains(peer)) {
				measured.put(system, comparison.costs(peer));
			}
		}
		return comparison.costs(fleet).againstPeers(measured);
	}

	/**
	 * All jobs share one clean-up, because a real one also spreads its fixed cost over
	 * thousands of jobs.
	 */
	private static String retention(BenchmarkDatabase database) {
		Long jobs = database.jdbc().queryForObject("select count(*) from workhorse.job", Long.class);
		Duration time = Retention.removeAll(database)
			.plus(database.vacuum("workhorse.job, workhorse.job_run, workhorse.job_outcome"));
		return "Removing Workhorse's finished jobs afterwards, with one vacuum, took another %s µs each.%n"
			.formatted(Figures.number(time.toNanos() / 1e3 / Objects.requireNonNull(jobs)));
	}

}
