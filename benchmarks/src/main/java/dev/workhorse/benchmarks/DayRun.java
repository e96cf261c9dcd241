package dev.workhorse.benchmarks;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * One {@link DayCase} on a server of its own, which already holds the jobs of the past.
 * The flow lasts from a checkpoint until the next would begin, because the first change
 * to a page after a checkpoint logs the whole page.
 */
final class DayRun implements AutoCloseable {

	private static final int WARM_UP_RATE = 500;

	private final DayCase dayCase;

	private final Arguments arguments;

	private final BenchmarkDatabase database;

	private final DayStore store;

	private final SteadyFlow flow;

	private final StatementCosts statementCosts;

	private final FleetLauncher launcher;

	DayRun(DayCase dayCase, Arguments arguments) throws IOException, SQLException {
		if (!arguments.distance().equals(Distance.NONE)) {
			throw new IllegalArgumentException("day and sizing crash their server, so they cannot run at a distance."
					+ " Leave out --round-trip and --commit, or name other workloads with --only.");
		}
		this.dayCase = dayCase;
		this.arguments = arguments;
		this.database = new BenchmarkDatabase(Distance.NONE, dayCase.sharedBuffers());
		this.store = new DayStore(this.database, dayCase.system());
		this.flow = new SteadyFlow(dayCase.traffic().payloadBytes());
		this.statementCosts = new StatementCosts(arguments.statements());
		this.launcher = new FleetLauncher(this.database, this.flow, this.statementCosts);
	}

	/**
	 * Return the sentence that tells how a table of such runs was measured.
	 */
	static String method(Arguments arguments, String machine) {
		return "%s; one interval for each row, `--warm-up %d %s`.%n".formatted(machine, arguments.warmUp(),
				arguments.sizeOptions());
	}

	Result measure(WarmUp warmUp) throws IOException {
		System.out.println("Fills the store of " + this.dayCase);
		fill();
		Flow measured;
		try (FleetNode node = startNode()) {
			warmUp.run(this.dayCase.title(), () -> jobsPerCpuSecond(node));
			System.out.println("Measures " + this.dayCase);
			this.statementCosts.reset();
			measured = sendForAnInterval(node);
			this.statementCosts.print(this.dayCase.title(), measured.delays().size());
		}
		return new Result(measured, this.store.jobs(), this.store.bytes());
	}

	/**
	 * Crash the server after the interval, and return how many seconds its start takes.
	 */
	String recoverySeconds() throws SQLException {
		this.database.closePools();
		return Figures.precise(this.database.crashAndRecover().toMillis() / 1e3);
	}

	DayStore store() {
		return this.store;
	}

	private void fill() throws IOException {
		if (this.arguments.scale() >= 1) {
			this.database.warmLog();
		}
		this.database.jdbc().execute(Orders.CREATE);
		this.dayCase.system().reset(this.database);
		try (FleetNode node = startNode()) {
			this.flow.sendSingle(node::enqueueInTransaction);
		}
		this.store.fill(this.dayCase.traffic(), (this.dayCase.filled()) ? this.arguments.scale() : 0);
	}

	private FleetNode startNode() {
		return this.launcher.startWithRemoval(this.dayCase.system(), this.dayCase.traffic());
	}

	private double jobsPerCpuSecond(FleetNode node) {
		Supplier<Duration> time = this.database.serverTimeFromNow();
		int jobs = this.flow.sendAtRandom(node::enqueueInTransaction, WARM_UP_RATE, this.arguments.each()).size();
		return jobs * 1e9 / time.get().toNanos();
	}

	private Flow sendForAnInterval(FleetNode node) {
		Duration interval = Duration.ofMillis((long) (this.dayCase.interval().toMillis() * this.arguments.scale()));
		Supplier<Duration> time = ProcessorTime.ofServerAndEndedProcessesFromNow(this.database.jdbc());
		this.database.checkpoint();
		Usage before = Usage.read(this.database.jdbc());
		long removedBefore = this.store.removedJobs();
		List<Double> delays = this.flow.sendAtRandom(node::enqueueInTransaction, this.dayCase.traffic().rate(),
				interval);
		double jobs = delays.size();
		return new Flow(time.get().toNanos() / 1e3 / jobs,
				Usage.read(this.database.jdbc()).since(before).walBytes() / jobs, delays,
				this.store.removedJobs() - removedBefore);
	}

	@Override
	public void close() throws IOException, SQLException {
		this.database.close();
	}

	/**
	 * The figures of the flow between two checkpoints.
	 *
	 * @param micros the server's CPU time for each job
	 * @param walBytes the log for each job
	 * @param delays the start delay of each job in milliseconds
	 * @param removed how many jobs were removed
	 */
	record Flow(double micros, double walBytes, List<Double> delays, long removed) {

	}

	/**
	 * The figures of a case.
	 *
	 * @param flow those of the interval
	 * @param jobs how many jobs were stored afterwards
	 * @param bytes the size of the system's tables and indexes afterwards
	 */
	record Result(Flow flow, long jobs, long bytes) {

		/** The headers of {@link #cells}. */
		static final String COLUMNS = "WAL bytes | stored jobs | disk, MB | removed jobs";

		String cells() {
			return String.join(" | ", Figures.number(this.flow.walBytes()), Figures.number((double) this.jobs),
					Figures.number(this.bytes / 1e6), Figures.number((double) this.flow.removed()));
		}

	}

}
