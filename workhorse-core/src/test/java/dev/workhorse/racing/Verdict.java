package dev.workhorse.racing;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The violations of a round, and the situations that its checks saw.
 */
final class Verdict {

	private static final int MAX_JOBS_SHOWN = 6;

	private final long seed;

	private final History history;

	/** Only the first violation of each rule, since one fault often hits many jobs. */
	private final Map<String, Violation> violations = new LinkedHashMap<>();

	private final Map<String, Integer> seen = new HashMap<>();

	Verdict(long seed, History history) {
		this.seed = seed;
		this.history = history;
	}

	void saw(String situation) {
		this.seen.merge(situation, 1, Integer::sum);
	}

	Set<String> seen() {
		return this.seen.keySet();
	}

	int timesSeen(String situation) {
		return this.seen.getOrDefault(situation, 0);
	}

	/**
	 * Check a rule where it applies, which also counts as seeing it.
	 * @param detail completes the report, which shows the history of the jobs
	 */
	void require(boolean kept, String rule, Object detail, UUID... jobs) {
		saw(rule);
		if (!kept) {
			violation(rule, detail, List.of(jobs));
		}
	}

	void violation(String rule, Object detail, Collection<UUID> jobs) {
		this.violations.putIfAbsent(rule,
				new Violation(detail, jobs.stream().distinct().limit(MAX_JOBS_SHOWN).toList()));
	}

	String title(String rule) {
		return "Violation in the round with seed %d: %s".formatted(this.seed, rule);
	}

	/** A report for each broken rule. */
	Map<String, String> reports() {
		Map<String, String> reports = new LinkedHashMap<>();
		this.violations.forEach((rule, violation) -> reports.put(rule,
				"%s%n%s%n%s".formatted(title(rule), violation.detail(), excerpt(violation.jobs()))));
		return reports;
	}

	private String excerpt(List<UUID> jobs) {
		StringBuilder names = new StringBuilder();
		Set<Line> lines = new LinkedHashSet<>();
		for (int i = 0; i < jobs.size(); i++) {
			UUID job = jobs.get(i);
			String name = String.valueOf((char) ('A' + i));
			names.append("%s is job %s%n".formatted(name, job));
			for (Request request : this.history.requests(job)) {
				lines.add(new Line(request.call.start, " ", request.call));
				lines.add(new Line(request.call.start, name, request));
			}
			for (Change change : this.history.changes(job)) {
				if (change.call() != null) {
					lines.add(new Line(change.call().start, " ", change.call()));
				}
				lines.add(new Line(change.at(), name, change));
			}
			this.history.runs(job).forEach((run) -> lines.add(new Line(run.start, name, run)));
		}
		return names + lines.stream()
			.sorted(Comparator.comparingLong(Line::at))
			.map((line) -> Time.format(line.at()) + " " + line.job() + " " + line.event())
			.collect(Collectors.joining("\n"));
	}

	private record Violation(Object detail, List<UUID> jobs) {

	}

	private record Line(long at, String job, Object event) {

	}

}
