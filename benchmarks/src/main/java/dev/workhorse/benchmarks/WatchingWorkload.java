package dev.workhorse.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.testsupport.ChildJvm;

/**
 * Measures the database load while gauges, health checks and the log watch a large
 * incident. Each {@link WatchingCase} has its own JVM and database, so that it can run
 * another version.
 */
final class WatchingWorkload implements Workload {

	static final String NAME = "watching";

	private static final List<String> CASES = List.of("1", "10", "idle", WatchingCase.LOOKS);

	@Override
	public String name() {
		return NAME;
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws IOException, InterruptedException {
		arguments.cases().check(CASES);
		Map<String, String> classPaths = new LinkedHashMap<>();
		classPaths.put("this version", System.getProperty("java.class.path"));
		if (arguments.against() != null) {
			classPaths.put(arguments.against(), VersionComparison.classPathWith(arguments.against()));
		}
		List<ChildJvm> cases = new ArrayList<>();
		try {
			for (String name : arguments.cases().of(CASES)) {
				for (String classPath : classPaths.values()) {
					// Only this case measures processor time, so the others run together.
					if (name.equals(WatchingCase.LOOKS)) {
						cases.forEach(WatchingWorkload::awaitEnd);
					}
					cases.add(start(name, classPath, database.emptyDatabase(), arguments));
				}
			}
			cases.forEach(WatchingWorkload::awaitEnd);
			return new Section(table(List.copyOf(classPaths.keySet()), cases), null);
		}
		finally {
			cases.forEach(ChildJvm::close);
		}
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; `--rounds %d %s`.%n".formatted(machine, arguments.rounds(), arguments.sizeOptions());
	}

	private static ChildJvm start(String name, String classPath, String url, Arguments arguments) {
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		return ChildJvm.start(new ProcessBuilder(java, "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp", classPath,
				WatchingCase.class.getName(), name, url, "--scale", Double.toString(arguments.scale()), "--millis",
				Long.toString(arguments.each().toMillis()), "--rounds", Integer.toString(arguments.rounds()),
				"--statements", Integer.toString(arguments.statements())));
	}

	private static void awaitEnd(ChildJvm jvm) {
		if (jvm.exitCode(Duration.ofHours(1)) != 0) {
			throw new IllegalStateException("A case failed:\n" + String.join("\n", jvm.lines()));
		}
	}

	private static String table(List<String> versions, List<ChildJvm> cases) {
		Map<String, List<String>> rows = new LinkedHashMap<>();
		for (String line : cases.stream().flatMap((jvm) -> jvm.lines().stream()).toList()) {
			String[] parts = line.split(WatchingCase.SEPARATOR, 2);
			if (parts.length == 2) {
				rows.computeIfAbsent(parts[0], (row) -> new ArrayList<>()).add(parts[1]);
			}
			else {
				System.out.println(line);
			}
		}
		StringBuilder table = new StringBuilder(
				"| | %s |%n|---|%s%n".formatted(String.join(" | ", versions), "--:|".repeat(versions.size())));
		rows.forEach((row, cells) -> table.append("| %s | %s |%n".formatted(row, String.join(" | ", cells))));
		return table.toString();
	}

}
