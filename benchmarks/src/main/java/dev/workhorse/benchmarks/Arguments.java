package dev.workhorse.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What the command line asks for.
 *
 * @param only the names of the workloads to run, none for all
 * @param warmUp how many passes a case may take to become steady, see {@link WarmUp}
 * @param rounds how often each workload measures each contender
 * @param each how long one measurement of a rate lasts
 * @param scale what numbers of jobs are multiplied by
 * @param flow how long the sustained flow lasts
 * @param report the Markdown file whose blocks are replaced
 * @param against the release or commit to compare the working tree with, {@code null} to
 * run the workloads
 * @param cases which rows of a table to measure
 * @param statements how many of the most frequent statements of each case to print
 * @param distance how far away the database seems to be
 */
record Arguments(List<String> only, int warmUp, int rounds, Duration each, double scale, Duration flow, Path report,
		@Nullable String against, Cases cases, int statements, Distance distance) {

	static Arguments parse(String... args) {
		List<String> only = new ArrayList<>();
		int warmUp = 30;
		int rounds = 5;
		Duration each = Duration.ofSeconds(2);
		double scale = 1;
		Duration flow = Duration.ofMinutes(30);
		Path report = Path.of("target", "benchmarks.md");
		String against = null;
		List<String> cases = new ArrayList<>();
		int statements = 0;
		double roundTrip = 0;
		double commit = 0;
		for (int i = 0; i < args.length; i += 2) {
			if (i + 1 == args.length) {
				throw new IllegalArgumentException(args[i] + " needs a value");
			}
			String value = args[i + 1];
			switch (args[i]) {
				case "--only" -> only.addAll(List.of(value.split(",")));
				case "--warm-up" -> warmUp = Integer.parseInt(value);
				case "--rounds" -> rounds = Integer.parseInt(value);
				case "--millis" -> each = Duration.ofMillis(Long.parseLong(value));
				case "--scale" -> scale = Double.parseDouble(value);
				case "--minutes" -> flow = Duration.ofMinutes(Long.parseLong(value));
				case "--report" -> report = Path.of(value);
				case "--against" -> against = value;
				case "--case" -> cases.addAll(List.of(value.split(",")));
				case "--statements" -> statements = Integer.parseInt(value);
				case "--round-trip" -> roundTrip = Distance.parseMillis(args[i], value);
				case "--commit" -> commit = Distance.parseMillis(args[i], value);
				default -> throw new IllegalArgumentException("Unknown option " + args[i]
						+ ": there are --only, --case, --statements, --warm-up, --rounds, --millis, --scale, --minutes,"
						+ " --round-trip, --commit, --against and --report");
			}
		}
		return new Arguments(List.copyOf(only), warmUp, rounds, each, scale, flow, report, against,
				new Cases(List.copyOf(cases)), statements, new Distance(roundTrip, commit));
	}

	/**
	 * Return the sentence that tells how a table was measured.
	 */
	String method(String machine) {
		return "%s; `--rounds %d --warm-up %d %s`.%n".formatted(machine, this.rounds, this.warmUp, sizeOptions());
	}

	/**
	 * Return the options that set how long a case lasts, and how many jobs it has.
	 */
	String sizeOptions() {
		return "--millis " + this.each.toMillis() + scaleOption();
	}

	String scaleOption() {
		return (this.scale != 1) ? " --scale " + this.scale : "";
	}

	int jobs(int number) {
		return (int) Math.max(100, number * this.scale);
	}

}
