package dev.workhorse.autoconfigure.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applies the rules of {@code alerts.yml} to the scrapes of one application, with the
 * meters, labels, thresholds and durations of that file. An expression of an unknown form
 * fails the test.
 * <p>
 * These alerts fire at least whenever Prometheus would. A condition counts from the last
 * scrape without it until the next scrape without it, and whatever narrows it with
 * {@code and} or {@code unless} is ignored.
 */
final class ShippedAlerts {

	private static final Path FILE = Path.of("../docs/operating/alerts.yml");

	private static final Pattern RULE = Pattern
		.compile("(?s)- alert: (\\w+)\\s+expr: (?:\\|\\s+)?(.*?)\\s+(?:for: (\\w+)\\s+)?labels:");

	private static final Pattern ABOVE = Pattern.compile("\\(?(?:count_over_time\\(\\()?max by \\([^)]*\\) "
			+ "\\((\\w+)(\\{[^}]*})?(?: unless .*?)?\\) > ([\\d.]+)(?:\\)\\[[\\w:]+]\\) > \\d+)?(?: (?:and|unless) .*)?");

	private static final Pattern OR = Pattern.compile(" or (?:on \\([^)]*\\) )?");

	private static final Pattern INCREASES = Pattern
		.compile("sum by \\([^)]*\\) \\(increase\\((\\w+)\\[\\w+]\\)\\) > 0");

	private static final Pattern NAN_OR_POSITIVE = Pattern.compile("(\\w+) != \\1 or (\\w+) > 0");

	private static final Pattern ZERO_OR_ABSENT = Pattern.compile("max by \\(application\\) \\((\\w+)\\) == 0"
			+ " or \\(0 \\* .* unless on \\(application\\) \\1\\) or \\(absent\\(\\1\\) unless .*\\)");

	private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(\\{.*})? (\\S+)$");

	private static final Pattern LABEL = Pattern.compile("(\\w+)(=|!=|=~|!~)\"([^\"]*)\"");

	private final List<Rule> rules;

	private final Set<String> fired = new TreeSet<>();

	private final Map<Rule, Instant> pendingSince = new HashMap<>();

	private Scrape lastScrape = new Scrape("");

	private Instant lastScrapedAt;

	ShippedAlerts(Instant start) {
		String file = read();
		this.rules = RULE.matcher(file)
			.results()
			.map((rule) -> new Rule(rule.group(1), condition(rule.group(2).replaceAll("\\s+", " ")),
					(rule.group(3) != null) ? Duration.parse("PT" + rule.group(3)) : Duration.ZERO))
			.toList();
		assertThat(this.rules).hasSize(file.split("- alert:", -1).length - 1);
		this.lastScrapedAt = start;
	}

	private static String read() {
		try {
			return Files.readString(FILE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Predicate<Scrape> condition(String expression) {
		List<Matcher> alternatives = alternativesOf(expression).stream().map(ABOVE::matcher).toList();
		if (alternatives.stream().allMatch(Matcher::matches)) {
			return (scrape) -> alternatives.stream()
				.anyMatch((above) -> scrape.values(above.group(1), above.group(2))
					.anyMatch((value) -> value > Double.parseDouble(above.group(3))));
		}
		Matcher counter = INCREASES.matcher(expression);
		if (counter.matches()) {
			return (scrape) -> scrape.values(counter.group(1)).sum() > this.lastScrape.values(counter.group(1)).sum();
		}
		Matcher down = NAN_OR_POSITIVE.matcher(expression);
		if (down.matches()) {
			return (scrape) -> scrape.values(down.group(1)).anyMatch(Double::isNaN)
					|| scrape.values(down.group(2)).anyMatch((value) -> value > 0);
		}
		Matcher gone = ZERO_OR_ABSENT.matcher(expression);
		assertThat(gone.matches()).as("'%s' has a known form", expression).isTrue();
		return (scrape) -> scrape.values(gone.group(1)).allMatch((value) -> value == 0);
	}

	// Splits at each "or" outside of parentheses.
	private static List<String> alternativesOf(String expression) {
		List<String> alternatives = new ArrayList<>();
		int start = 0;
		Matcher or = OR.matcher(expression);
		while (or.find()) {
			String part = expression.substring(start, or.start());
			if (StringUtils.countOccurrencesOf(part, "(") == StringUtils.countOccurrencesOf(part, ")")) {
				alternatives.add(part);
				start = or.end();
			}
		}
		alternatives.add(expression.substring(start));
		return alternatives;
	}

	/**
	 * Evaluate all rules.
	 * @param text a scrape in the text format of Prometheus
	 */
	void evaluate(String text, Instant now) {
		Scrape scrape = new Scrape(text);
		List<Rule> active = this.rules.stream().filter((rule) -> rule.condition().test(scrape)).toList();
		active.forEach((rule) -> this.pendingSince.putIfAbsent(rule, this.lastScrapedAt));
		this.pendingSince.forEach((rule, since) -> {
			if (!now.isBefore(since.plus(rule.duration()))) {
				this.fired.add(rule.name());
			}
		});
		this.pendingSince.keySet().retainAll(active);
		this.lastScrape = scrape;
		this.lastScrapedAt = now;
	}

	List<String> names() {
		return this.rules.stream().map(Rule::name).toList();
	}

	Set<String> fired() {
		return this.fired;
	}

	private record Rule(String name, Predicate<Scrape> condition, Duration duration) {
	}

	private record Scrape(String text) {

		DoubleStream values(String meter) {
			return values(meter, null);
		}

		DoubleStream values(String meter, String selector) {
			return this.text.lines()
				.filter((line) -> line.startsWith(meter))
				.flatMap((line) -> SAMPLE.matcher(line).results())
				.filter((sample) -> sample.group(1).equals(meter))
				.filter((sample) -> selector == null || selects(selector, sample.group(2)))
				.mapToDouble((sample) -> Double.parseDouble(sample.group(3)));
		}

		private static boolean selects(String selector, String sampleLabels) {
			Map<String, String> labels = new HashMap<>();
			LABEL.matcher(sampleLabels).results().forEach((label) -> labels.put(label.group(1), label.group(3)));
			return LABEL.matcher(selector)
				.results()
				.allMatch((wanted) -> labels.get(wanted.group(1)).matches(wanted.group(3)) == wanted.group(2)
					.startsWith("="));
		}

	}

}
