package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Sends the same flow of jobs through several fleets in turn, round after round, and
 * measures the database's work for a job from its request to its stored result.
 */
final class FleetComparison {

	/** The headers of {@link #cells}. */
	static final String COLUMNS = "database CPU, µs | ratio | start delay, p50 ms | p99 ms | WAL bytes | round trips";

	/** Higher than the measured rate, so that the JVM compiles the code sooner. */
	private static final int WARM_UP_RATE = 500;

	private final BenchmarkDatabase database;

	private final Arguments arguments;

	private final WarmUp warmUp;

	private final SteadyFlow flow = new SteadyFlow();

	private final StatementCosts statementCosts;

	private final FleetLauncher launcher;

	private final Map<Fleet, Result> results = new LinkedHashMap<>();

	FleetComparison(BenchmarkDatabase database, Arguments arguments, List<Fleet> fleets) {
		this.database = database;
		this.arguments = arguments;
		this.warmUp = new WarmUp(arguments);
		this.statementCosts = new StatementCosts(arguments.statements());
		this.launcher = new FleetLauncher(database, this.flow, this.statementCosts);
		fleets.forEach((fleet) -> this.results.put(fleet, new Result(new Costs(), new ArrayList<>())));
	}

	FleetComparison run() {
		List<Fleet> fleets = new ArrayList<>(this.results.keySet());
		this.database.jdbc().execute(Orders.CREATE);
		fleets.stream().map(Fleet::system).distinct().forEach((system) -> system.reset(this.database));
		this.database.checkpoint();
		if (this.arguments.warmUp() > 0) {
			fleets.forEach(this::warmUp);
		}
		for (int round = 0; round < this.arguments.rounds(); round++) {
			fleets.forEach(this::measure);
			// no fleet always follows the same other one
			Collections.reverse(fleets);
		}
		this.database.jdbc().execute("drop table orders");
		return this;
	}

	/**
	 * The flow's own rate is fixed, so the warm-up watches the jobs for each second of
	 * database CPU.
	 */
	private void warmUp(Fleet fleet) {
		try (FleetLauncher.Started started = this.launcher.start(fleet)) {
			this.warmUp.run(fleet.toString(), () -> {
				Supplier<Duration> time = this.database.serverTimeFromNow();
				int jobs = this.flow.sendAtRandom(started::enqueue, WARM_UP_RATE, this.arguments.each()).size();
				return jobs * 1e9 / time.get().toNanos();
			});
		}
	}

	private void measure(Fleet fleet) {
		try (FleetLauncher.Started started = this.launcher.start(fleet)) {
			if (this.arguments.warmUp() > 0) {
				// keeps the statements of the nodes' start out of the figures
				this.flow.sendAtRandom(started::enqueue, fleet.rate(), this.arguments.each().dividedBy(4));
			}
			Statements.reset(this.database.jdbc());
			this.statementCosts.reset();
			Usage before = Usage.read(this.database.jdbc());
			Supplier<Duration> time = this.database.serverTimeFromNow();
			List<Double> delays = this.flow.sendAtRandom(started::enqueue, fleet.rate(),
					this.arguments.each().multipliedBy(SteadyFlow.LENGTH));
			costs(fleet).add(delays.size(), time.get(), Usage.read(this.database.jdbc()).since(before));
			result(fleet).delays().addAll(delays);
			Statements.read(this.database.jdbc())
				.print(fleet + ", for each job", delays.size(), this.arguments.statements());
			this.statementCosts.print(fleet.toString(), delays.size());
		}
	}

	boolean contains(Fleet fleet) {
		return this.results.containsKey(fleet);
	}

	Costs costs(Fleet fleet) {
		return result(fleet).costs();
	}

	/**
	 * Return a fleet's cells for the {@link #COLUMNS}.
	 */
	String cells(Fleet fleet, String ratios) {
		Result result = result(fleet);
		return String.format(Locale.ROOT, "%s | %s | %,.1f | %,.1f | %s", result.costs().cpuCell(), ratios,
				Figures.percentile(result.delays(), 0.5), Figures.percentile(result.delays(), 0.99),
				result.costs().trafficCells());
	}

	String warmUpNote() {
		return this.warmUp.note();
	}

	private Result result(Fleet fleet) {
		return Objects.requireNonNull(this.results.get(fleet));
	}

	private record Result(Costs costs, List<Double> delays) {

	}

}
