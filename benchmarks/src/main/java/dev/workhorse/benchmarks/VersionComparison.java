package dev.workhorse.benchmarks;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.benchmarks.VersionNode.Measured;

/**
 * Runs the working tree and another commit in turns, each in its own JVM and database on
 * one server, and writes the ratios of their rates into the report.
 */
final class VersionComparison {

	private static final int JOBS = 10_000;

	/** Fixed, because {@link WarmUp} cannot see the JIT compiler of another JVM. */
	private static final int WARM_UP_ROUNDS = 4;

	private VersionComparison() {
	}

	static void run(String commit, Arguments arguments) throws IOException, SQLException, InterruptedException {
		String ownPath = System.getProperty("java.class.path");
		String otherPath = classPathWith(commit);
		try (BenchmarkDatabase server = new BenchmarkDatabase(arguments.distance());
				Version other = new Version(otherPath, server.emptyDatabase(), arguments);
				Version own = new Version(ownPath, server.emptyDatabase(), arguments)) {
			server.warmLog();
			StringBuilder table = new StringBuilder(
					"| case | working tree against `%s` |%n|---|---|%n".formatted(commit));
			for (String name : (arguments.only().isEmpty()) ? VersionNode.CASES : arguments.only()) {
				table.append(compare(name, other, own, arguments));
			}
			String method = arguments.method(Versions.in(table.toString()) + ", " + server.facts());
			System.out.println(table + "\n" + method);
			new Report(arguments.report()).write("against", new Section(table + "\n" + method, null));
		}
	}

	private static String compare(String name, Version other, Version own, Arguments arguments) throws IOException {
		List<Measured> before = new ArrayList<>();
		List<Measured> after = new ArrayList<>();
		for (int round = -Math.min(WARM_UP_ROUNDS, arguments.warmUp()); round < arguments.rounds(); round++) {
			for (Version version : (round % 2 == 0) ? List.of(other, own) : List.of(own, other)) {
				Measured measured = version.measure(name);
				if (round >= 0) {
					((version == own) ? after : before).add(measured);
				}
			}
		}
		Figures ratesBefore = figures(before, Measured::rate);
		Figures ratesAfter = figures(after, Measured::rate);
		System.out.printf("%s: %s a second before, %s now%n", name, ratesBefore.spread(), ratesAfter.spread());
		IntStream.range(0, after.get(0).details().size()).forEach((detail) -> printDetail(detail, before, after));
		return "| %s | %s |%n".formatted(name, ratesAfter.against(ratesBefore).ratio());
	}

	private static void printDetail(int detail, List<Measured> before, List<Measured> after) {
		ToDoubleFunction<Measured> figure = (round) -> round.details().get(detail);
		System.out.printf(Locale.ROOT, "  %s: %.2f before, %.2f now%n", FleetCase.DETAILS.get(detail),
				figures(before, figure).median(), figures(after, figure).median());
	}

	private static Figures figures(List<Measured> rounds, ToDoubleFunction<Measured> figure) {
		Figures figures = new Figures();
		rounds.stream().mapToDouble(figure).forEach(figures::add);
		return figures;
	}

	/**
	 * Return the class path of the benchmarks with the Workhorse of another commit.
	 */
	static String classPathWith(String commit) throws IOException, InterruptedException {
		Stream<String> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry.contains("workhorse-core") && !entry.contains("workhorse-spring-boot"));
		return Stream.concat(Stream.of(build(commit)), own).collect(Collectors.joining(File.pathSeparator));
	}

	/**
	 * Build a commit.
	 * @return its class path
	 */
	private static String build(String commit) throws IOException, InterruptedException {
		Process build = new ProcessBuilder(".ci/compatibility/build", commit).redirectError(Redirect.INHERIT).start();
		String path = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
		if (build.waitFor() != 0) {
			throw new IllegalArgumentException("Could not build " + commit + "; name a release or a commit");
		}
		return path;
	}

	private static final class Version implements AutoCloseable {

		private final Process process;

		Version(String classPath, String url, Arguments arguments) throws IOException {
			String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
			this.process = new ProcessBuilder(java, "-Xmx1g", "-cp", classPath, VersionNode.class.getName(), url,
					Integer.toString(arguments.jobs(JOBS)), arguments.each().toString())
				.redirectError(Redirect.INHERIT)
				.start();
		}

		Measured measure(String name) throws IOException {
			this.process.outputWriter(StandardCharsets.UTF_8).append(name).append('\n').flush();
			return this.process.inputReader(StandardCharsets.UTF_8)
				.lines()
				.filter((line) -> line.startsWith(VersionNode.ANSWER))
				.map((line) -> Measured.parse(line.substring(VersionNode.ANSWER.length())))
				.findFirst()
				.orElseThrow(
						() -> new IllegalStateException("The node ended during " + name + "; see its output above"));
		}

		@Override
		public void close() {
			this.process.destroy();
		}

	}

}
