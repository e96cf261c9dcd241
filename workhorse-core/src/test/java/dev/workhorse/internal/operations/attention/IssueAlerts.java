package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import dev.workhorse.docs.Docs;
import dev.workhorse.operations.Issue;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applies the shipped alerts on the gauge of the issues, with the labels and durations of
 * their file. An issue counts from the last look without it until the next one, so these
 * alerts fire at least whenever Prometheus would.
 */
final class IssueAlerts {

	private static final Pattern RULE = Pattern
		.compile("alert: (\\w+)\\s+expr: .*\\(workhorse_issues\\{(.*)}\\) > 0\\s+for: (\\d+)m");

	private static final Pattern MATCHER = Pattern.compile("(\\w+)([=!])~?=?\"([^\"]*)\"");

	private final List<Rule> rules;

	private final Set<String> fired = new TreeSet<>();

	private final Map<Series, Instant> pendingSince = new HashMap<>();

	private Instant lastLook;

	IssueAlerts(Instant start) {
		String file = Docs.page("operating/alerts.yml");
		this.rules = RULE.matcher(file)
			.results()
			.map((rule) -> new Rule(rule.group(1), rule.group(2), Duration.ofMinutes(Long.parseLong(rule.group(3)))))
			.toList();
		assertThat(this.rules).as("the rules that are understood")
			.isNotEmpty()
			.hasSize(file.split("workhorse_issues", -1).length - 1);
		this.lastLook = start;
	}

	void look(List<Issue> issues, Instant now) {
		Set<Series> seen = new HashSet<>();
		for (Rule rule : this.rules) {
			issues.stream().filter(rule::selects).forEach((issue) -> seen.add(new Series(rule, issue.kind())));
		}
		seen.forEach((series) -> this.pendingSince.putIfAbsent(series, this.lastLook));
		this.pendingSince.forEach((series, since) -> {
			if (!now.isBefore(since.plus(series.rule().patience()))) {
				this.fired.add(series.rule().name() + ": " + series.kind());
			}
		});
		this.pendingSince.keySet().retainAll(seen);
		this.lastLook = now;
	}

	Set<String> fired() {
		return this.fired;
	}

	private record Rule(String name, String selector, Duration patience) {

		boolean selects(Issue issue) {
			Map<String, String> labels = Map.of("kind", issue.kind(), "severity",
					issue.isError() ? "error" : "warning");
			return MATCHER.matcher(this.selector)
				.results()
				.allMatch((label) -> labels.get(label.group(1)).matches(label.group(3)) == label.group(2).equals("="));
		}

	}

	private record Series(Rule rule, String kind) {
	}

}
