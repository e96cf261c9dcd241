package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The last words of the gate: its CPU time by kind, in seconds and in units of a fixed
 * workload. A slow host raises only the seconds, and growth raises both.
 */
public final class GateCost {

	private GateCost() {
	}

	/**
	 * Prints the cost.
	 * @param args the root directory, the start of the gate, and the file in which
	 * {@code .ci/gate/cost.sh} has recorded its steps
	 */
	public static void main(String[] args) throws IOException {
		List<KindTime> tests = BuildSummary.readTimes(Path.of(args[0]), Instant.parse(args[1]));
		describe(Files.readAllLines(Path.of(args[2])), tests).forEach(System.out::println);
	}

	static List<String> describe(List<String> steps, List<KindTime> tests) {
		double unit = secondsOf("workload", steps).getAverage();
		double maven = secondsOf("maven", steps).getSum();
		double scripts = secondsOf("scripts", steps).getSum();

		Map<String, Double> parts = new HashMap<>();
		tests.forEach((time) -> parts.merge("tests: " + time.kind(), time.cpu().toMillis() / 1000.0, Double::sum));
		double allTests = parts.values().stream().mapToDouble(Double::doubleValue).sum();
		parts.put("compiling, linters of Java, and the rest", maven - allTests);
		parts.put("linters of scripts and alerts", scripts);

		List<String> lines = new ArrayList<>();
		lines.add(String.format(Locale.ROOT,
				"The gate's CPU time. A unit is the fixed workload, which took %.2f s here.", unit));
		parts.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Double>comparingByValue().reversed())
			.forEach((part) -> lines.add(row(part.getKey(), part.getValue(), unit)));
		lines.add(row("in all; docs/contributing/tests.md has the budget", maven + scripts, unit));
		return lines;
	}

	/** A step is a line with its user time, its system time and its name. */
	private static DoubleSummaryStatistics secondsOf(String name, List<String> steps) {
		return steps.stream()
			// Bash writes the decimal separator of its locale.
			.map((line) -> line.replace(',', '.').split(" ", -1))
			.filter((fields) -> fields[2].equals(name))
			.mapToDouble((fields) -> Double.parseDouble(fields[0]) + Double.parseDouble(fields[1]))
			.summaryStatistics();
	}

	private static String row(String name, double seconds, double unit) {
		return String.format(Locale.ROOT, "  %6.0f s %6.0f units  %s", seconds, seconds / unit, name);
	}

}
