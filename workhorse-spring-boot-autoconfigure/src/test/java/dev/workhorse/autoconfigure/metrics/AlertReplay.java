package dev.workhorse.autoconfigure.metrics;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Collects a scrape for each minute, and lets promtool check which of the shipped alerts
 * fire on them.
 */
final class AlertReplay {

	private static final Path RULES = Path.of("../docs/operating/alerts.yml").toAbsolutePath();

	/** Where {@code .ci/check-alerts} unpacks promtool. */
	private static final String UNPACKED = "../target/promtool/usr/bin";

	private static final Pattern SAMPLE = Pattern.compile("(?m)^(workhorse\\w+(?:\\{.*})?) (\\S+)$");

	private final List<Map<String, String>> scrapes = new ArrayList<>();

	private final List<Map<String, Object>> checks = new ArrayList<>();

	static boolean isAvailable() {
		return promtool().isPresent();
	}

	private static Optional<Path> promtool() {
		return Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)), Stream.of(UNPACKED))
			.map((directory) -> new File(directory, "promtool"))
			.filter(File::canExecute)
			.map(File::toPath)
			.findFirst();
	}

	void add(String scrape, int minutes) {
		Map<String, String> samples = SAMPLE.matcher(scrape)
			.results()
			.collect(Collectors.toMap((sample) -> sample.group(1), (sample) -> sample.group(2)));
		this.scrapes.addAll(Collections.nCopies(minutes, samples));
	}

	/**
	 * Expect exactly these alerts of a severity in each of the latest minutes.
	 */
	void expect(int minutes, String severity, String... alerts) {
		String firing = "group by (alertname) (ALERTS{alertstate='firing', severity='%s'})".formatted(severity);
		List<?> samples = Stream.of(alerts)
			.map((alert) -> Map.of("labels", "{alertname='%s'}".formatted(alert), "value", 1))
			.toList();
		for (int minute = this.scrapes.size() - minutes; minute < this.scrapes.size(); minute++) {
			this.checks.add(Map.of("expr", firing, "eval_time", minute + "m", "exp_samples", samples));
		}
	}

	void verify(Path directory) throws IOException, InterruptedException {
		List<Map<String, String>> series = this.scrapes.stream()
			.flatMap((scrape) -> scrape.keySet().stream())
			.distinct()
			.sorted()
			.map((name) -> Map.of("series", name, "values", valuesOf(name)))
			.toList();
		Map<String, Object> test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", this.checks);
		Path file = directory.resolve("replay.json");
		JsonMapper.shared().writeValue(file, Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test)));
		Process process = new ProcessBuilder(promtool().orElseThrow().toString(), "test", "rules", file.toString())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as("%s%n%s", output, Files.readString(file)).isZero();
	}

	private String valuesOf(String series) {
		return this.scrapes.stream()
			.map((scrape) -> scrape.getOrDefault(series, "stale"))
			.collect(Collectors.joining(" "));
	}

}
