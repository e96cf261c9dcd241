package dev.workhorse.benchmarks;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * Measures a steady flow of 50 jobs a second, while each system holds what it keeps of
 * the day before.
 */
final class DayWorkload implements Workload {

	private static final DayCase WORKHORSE = DayCase.of(JobSystem.WORKHORSE);

	private static final List<DayCase> CASES = List.of(WORKHORSE, DayCase.of(JobSystem.DB_SCHEDULER),
			DayCase.of(JobSystem.JOBRUNR), DayCase.of(JobSystem.DBOS),
			DayCase.ofWorkhorse("empty", "Workhorse, empty at first", Traffic.DEFAULT).withEmptyStore(),
			DayCase.ofWorkhorse("no-keys", "Workhorse without keys", Traffic.DEFAULT.withoutKeys()),
			DayCase.ofWorkhorse("few-buffers", "Workhorse, `shared_buffers=64MB`", Traffic.DEFAULT)
				.withSharedBuffers("64MB"));

	private static final String HEADER = "| system | database CPU, µs | start delay, p50 ms | p99 ms | "
			+ DayRun.Result.COLUMNS + " |\n|---|--:|--:|--:|--:|--:|--:|--:|\n";

	@Override
	public String name() {
		return "day";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws IOException, SQLException {
		arguments.cases().check(CASES);
		WarmUp warmUp = new WarmUp(arguments);
		StringBuilder table = new StringBuilder(HEADER);
		String note = "";
		for (DayCase dayCase : arguments.cases().of(CASES)) {
			try (DayRun run = new DayRun(dayCase, arguments)) {
				String row = row(dayCase, run.measure(warmUp));
				System.out.print(row);
				table.append(row);
				if (dayCase.equals(WORKHORSE)) {
					note = note(run);
				}
			}
		}
		return new Section(table + warmUp.note() + note, null);
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return DayRun.method(arguments, machine);
	}

	private static String row(DayCase dayCase, DayRun.Result result) {
		DayRun.Flow flow = result.flow();
		return String.format(Locale.ROOT, "| %s | %,.0f | %,.1f | %,.1f | %s |%n", dayCase.title(), flow.micros(),
				Figures.percentile(flow.delays(), 0.5), Figures.percentile(flow.delays(), 0.99), result.cells());
	}

	private static String note(DayRun run) throws SQLException {
		String recovery = run.recoverySeconds();
		DayStore store = run.store();
		double keyIndex = store.keyIndexBytes() / 1e6;
		DayStore.Vacuum vacuum = store.vacuumAFifth();
		return String.format(Locale.ROOT,
				"Workhorse's key index had %,.0f MB. Killed after the interval, its server started in %s s.%n"
						+ "Once a fifth of its jobs was removed, "
						+ "their vacuum took another %,.0f µs and %,.0f bytes of WAL for each.%n",
				keyIndex, recovery, vacuum.micros(), vacuum.walBytes());
	}

}
