package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * The last words of a build: the tests that were skipped, the time of the costliest
 * classes and of each kind, and the kinds that it left out.
 */
public final class BuildSummary {

	private static final int COSTLIEST = 10;

	/** A report of a nested module lies this deep. */
	private static final int MAX_DEPTH = 5;

	private static final List<Part> KINDS = List.of(
			new Part(Kind.EXHAUSTIVE, "rare cases, tables of all combinations, and the model"),
			new Part(Kind.DOCS, "the examples of the manual"), new Part(Kind.COST, "plans, budgets and large sizes"),
			new Part(Kind.SCHEMA, "creating, upgrading and exporting the schema"),
			new Part(Kind.PROCESS, "races under load, chaos, kill -9, failover and the sample"),
			new Part(Kind.BROWSER, "the page in Chromium"),
			new Part(Kind.COMPATIBILITY, "releases, Spring Boot 3.5, Kotlin, Citus and other schedulers"),
			new Part(Kind.LINT, "the formatter, Checkstyle, Error Prone, NullAway and ArchUnit"));

	private BuildSummary() {
	}

	/**
	 * Prints the summary.
	 * @param args the root directory, the start of the build, and {@code groups=} with
	 * the tag expression
	 */
	public static void main(String[] args) throws Exception {
		Path root = Path.of(args[0]);
		Instant start = Instant.parse(args[1]);
		List<String> lines = new ArrayList<>(describeTests(root, start));
		List<KindTime> times = readTimes(root, start);
		lines.addAll(describeClasses(times));
		lines.addAll(describeKinds(times));
		lines.addAll(describeOmissions(args[2].substring("groups=".length())));
		lines.forEach(System.out::println);
	}

	static List<String> describeTests(Path root, Instant start)
			throws IOException, ParserConfigurationException, SAXException {
		List<Report> reports = new ArrayList<>();
		for (Path file : findReports(root, "TEST-.*\\.xml", start)) {
			reports.add(Report.read(file));
		}
		List<String> lines = new ArrayList<>();
		lines.add("%d tests ran."
			.formatted(reports.stream().mapToInt((report) -> report.tests() - report.skipped()).sum()));
		List<Report> incomplete = reports.stream().filter((report) -> report.skipped() > 0).toList();
		if (!incomplete.isEmpty()) {
			lines.add("Skipped, because this machine lacks something that they need (see docs/contributing/tests.md):");
			incomplete.forEach((report) -> lines.add("  %8d  %s".formatted(report.skipped(), report.name())));
		}
		return lines;
	}

	static List<KindTime> readTimes(Path root, Instant start) throws IOException {
		List<KindTime> times = new ArrayList<>();
		for (Path file : findReports(root, KindTime.FILES, start)) {
			Files.readAllLines(file).forEach((line) -> times.add(KindTime.parse(line)));
		}
		return times;
	}

	static List<String> describeClasses(List<KindTime> times) {
		return Stream
			.concat(Stream.of("The costliest classes, with the CPU time of their servers and processes:"),
					describeSums(times, KindTime::testClass).limit(COSTLIEST))
			.toList();
	}

	static List<String> describeKinds(List<KindTime> times) {
		return Stream
			.concat(Stream.of("The kinds of tests, summed over all JVMs:"), describeSums(times, KindTime::kind))
			.toList();
	}

	private static Stream<String> describeSums(List<KindTime> times, Function<KindTime, String> name) {
		return times.stream()
			.collect(Collectors.toMap(name, Function.identity(), KindTime::plus))
			.values()
			.stream()
			.sorted(Comparator.comparing(KindTime::cpu).thenComparing(KindTime::wall).reversed())
			.map((sum) -> "  %6d s wall %6d s CPU  %s".formatted(sum.wall().toSeconds(), sum.cpu().toSeconds(),
					name.apply(sum)));
	}

	private static List<Path> findReports(Path root, String names, Instant start) throws IOException {
		try (Stream<Path> files = Files.find(root, MAX_DEPTH,
				(file, attributes) -> file.toString().matches(".*surefire-reports." + names)
						&& !attributes.lastModifiedTime().toInstant().isBefore(start))) {
			return files.sorted().toList();
		}
	}

	static List<String> describeOmissions(String groups) {
		List<Part> omitted = KINDS.stream()
			.filter((kind) -> !groups.isBlank() && !groups.contains(kind.profile()))
			.toList();
		if (omitted.isEmpty()) {
			return List.of("This build left out no kind of test.");
		}
		List<String> lines = new ArrayList<>(List.of("This build left out:"));
		omitted.forEach((part) -> lines.add("  -P%-14s %s".formatted(part.profile(), part.description())));
		lines
			.add("Add these options to ./mvnw verify. .ci/changed adds those that your changes need, and .ci/run all.");
		return lines;
	}

	/**
	 * Something that a build can leave out.
	 *
	 * @param profile the Maven profile that adds it
	 * @param description what it checks
	 */
	private record Part(String profile, String description) {
	}

	/**
	 * Surefire's report of one class.
	 *
	 * @param name the class
	 * @param tests how many tests it has
	 * @param skipped how many of them were skipped
	 */
	private record Report(String name, int tests, int skipped) {

		static Report read(Path file) throws IOException, ParserConfigurationException, SAXException {
			Element suite = DocumentBuilderFactory.newInstance()
				.newDocumentBuilder()
				.parse(file.toFile())
				.getDocumentElement();
			return new Report(suite.getAttribute("name"), suite.getElementsByTagName("testcase").getLength(),
					suite.getElementsByTagName("skipped").getLength());
		}

	}

}
