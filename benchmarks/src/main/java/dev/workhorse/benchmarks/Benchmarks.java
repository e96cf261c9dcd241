package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;

import org.slf4j.LoggerFactory;

/**
 * Runs the workloads and writes what it finds into the report. No test: figures depend on
 * the machine, and only ratios within one run mean anything.
 */
public final class Benchmarks {

	private static final List<Workload> WORKLOADS = List.of(new RequestsWorkload(), new SteadyWorkload(),
			new DayWorkload(), new SizingWorkload(), new BackendMemoryWorkload(), new FleetWorkload(),
			new DistanceWorkload(), new KeyedEventsWorkload(), new DrainWorkload(), new WorkflowsWorkload(),
			new GroupWorkload(), new BulkWorkload(), new BacklogWorkload(), new OldSnapshotLimitsWorkload(),
			new LimitsWorkload(), new PausedWorkload(), new ViewsWorkload(), new WatchingWorkload(),
			new IncidentWorkload(), new IdleWorkload(), new StoresWorkload(), new MemoryWorkload(),
			new EffectsWorkload(), new FlowWorkload());

	private Benchmarks() {
	}

	/**
	 * Run the workloads that the arguments name, or all.
	 */
	public static void main(String[] args) {
		// the JVM must be told to exit, because some peers leave threads behind
		try {
			run(Arguments.parse(args));
			System.exit(0);
		}
		catch (Exception | AssertionError ex) {
			LoggerFactory.getLogger(Benchmarks.class).error("A benchmark failed", ex);
			System.exit(1);
		}
	}

	static void run(Arguments arguments) throws Exception {
		if (arguments.against() != null && !arguments.only().equals(List.of(WatchingWorkload.NAME))
				&& !arguments.only().equals(List.of(ViewsWorkload.NAME))) {
			VersionComparison.run(arguments.against(), arguments);
			return;
		}
		List<String> unknown = arguments.only()
			.stream()
			.filter((name) -> WORKLOADS.stream().noneMatch((workload) -> workload.name().equals(name)))
			.toList();
		if (!unknown.isEmpty()) {
			throw new IllegalArgumentException("No workload is called " + unknown + "; there are "
					+ WORKLOADS.stream().map(Workload::name).toList());
		}
		Report report = new Report(arguments.report());
		try (BenchmarkDatabase database = new BenchmarkDatabase(arguments.distance())) {
			if (arguments.scale() >= 1 && arguments.cases().words().isEmpty()) {
				database.warmLog();
			}
			for (Workload workload : WORKLOADS) {
				if (arguments.only().isEmpty() || arguments.only().contains(workload.name())) {
					System.out.println("Runs " + workload.name());
					long start = System.nanoTime();
					database.truncate();
					Section section = workload.run(database, arguments);
					database.closePools();
					System.out.println(section.markdown());
					System.out.printf("%s took %d s%n", workload.name(),
							Duration.ofNanos(System.nanoTime() - start).toSeconds());
					String table = section.markdown().strip();
					String method = workload.method(arguments, Versions.in(table) + ", " + database.facts());
					System.out.println(method);
					// a part of a table must not replace the whole
					if (arguments.cases().words().isEmpty()) {
						report.write(workload.name(), new Section(table + "\n\n" + method, section.chart()));
					}
				}
			}
		}
	}

}
