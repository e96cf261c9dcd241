package dev.workhorse.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.JsonNode;

/**
 * Measures how long the page's overview takes beside many healthy schedules.
 */
final class ManySchedules {

	/** The requests that {@code overview.js} sends together. */
	private static final List<String> OVERVIEW = List.of("issues", "queues", "activity", "limits", "history");

	/** The page waits at least this long before it loads a view again. */
	private static final Duration REFRESH = Duration.ofSeconds(3);

	private ManySchedules() {
	}

	static String table(BenchmarkDatabase database, int schedules, int rounds)
			throws IOException, InterruptedException {
		try (IncidentStore store = IncidentJobs.SCHEDULES.fill(database, schedules);
				IncidentNode node = IncidentNode.withDefaults(store)) {
			long stored = store.number("select count(*) from workhorse.recurring_job");
			if (stored != schedules) {
				throw new IllegalStateException("Expected %d schedules, but found %d".formatted(schedules, stored));
			}
			PageClient page = new PageClient(node.endpoint());
			// A browser has asked for the page itself before.
			page.get("page/csrf");
			double first = secondsOfOverview(page);
			Figures later = new Figures();
			for (int round = 0; round < rounds; round++) {
				TimeUnit.MILLISECONDS.sleep(REFRESH.toMillis());
				later.add(secondsOfOverview(page));
			}
			return """
					| overview beside %s schedules | all its requests, s |
					|---|--:|
					| first load after the node's start | %s |
					| refresh | %s |
					""".formatted(Figures.number(schedules), Figures.precise(first), later.spread(Figures::precise));
		}
	}

	private static double secondsOfOverview(PageClient page) {
		long start = System.nanoTime();
		JsonNode issues = page.getAll(OVERVIEW).get(0);
		if (issues.path("capped").asBoolean(false)) {
			page.get("part-pauses");
		}
		double seconds = (System.nanoTime() - start) / 1e9;
		if (!issues.required("items").isEmpty()) {
			throw new IllegalStateException("Expected no issues, but found " + issues);
		}
		return seconds;
	}

}
