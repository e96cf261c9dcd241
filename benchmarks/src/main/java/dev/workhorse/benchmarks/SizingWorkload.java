package dev.workhorse.benchmarks;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Runs Workhorse as {@link DayWorkload} does, with other traffic or rarer checkpoints. It
 * checks the manual's method for sizing a database.
 */
final class SizingWorkload implements Workload {

	private static final Duration ONE_DAY = Duration.ofDays(1);

	private static final Duration THREE_DAYS = Duration.ofDays(3);

	private static final DayCase RARE_CHECKPOINTS = DayCase
		.ofWorkhorse("rare-checkpoints", "as in `day`, a checkpoint every 30 minutes", Traffic.DEFAULT)
		.withInterval(Duration.ofMinutes(30));

	private static final List<DayCase> CASES = List.of(
			DayCase.ofWorkhorse("long-ttl", "10 a second, 1 kB, a ttl of three days",
					new Traffic(10, 1_000, THREE_DAYS, ONE_DAY)),
			DayCase.ofWorkhorse("long-retention", "10 a second, 1 kB, a retention of three days",
					new Traffic(10, 1_000, ONE_DAY, THREE_DAYS)),
			RARE_CHECKPOINTS);

	@Override
	public String name() {
		return "sizing";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws IOException, SQLException {
		arguments.cases().check(CASES);
		WarmUp warmUp = new WarmUp(arguments);
		StringBuilder table = new StringBuilder("| jobs | " + DayRun.Result.COLUMNS + " |\n|---|--:|--:|--:|--:|\n");
		String note = "";
		for (DayCase dayCase : arguments.cases().of(CASES)) {
			try (DayRun run = new DayRun(dayCase, arguments)) {
				table.append("| %s | %s |%n".formatted(dayCase.title(), run.measure(warmUp).cells()));
				if (dayCase.equals(RARE_CHECKPOINTS)) {
					note = "%nKilled after the 30 minutes, the server started in %s s.%n"
						.formatted(run.recoverySeconds());
				}
			}
		}
		return new Section(table + note, null);
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return DayRun.method(arguments, machine);
	}

}
