package dev.workhorse.benchmarks;

import java.nio.charset.StandardCharsets;
import java.util.List;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.runtime.Workhorse;

import org.springframework.core.io.ClassPathResource;

/**
 * How long the views of the page take with a million jobs.
 */
final class ViewsWorkload implements Workload {

	private static final int PAGE = 50;

	@Override
	public String name() {
		return "views";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		int count = arguments.jobs(1_000_000);
		database.truncate();
		database.jdbc()
			.update(new ClassPathResource("fill-views.sql", getClass()).getContentAsString(StandardCharsets.UTF_8),
					count);
		database.settle();
		Workhorse workhorse = Workhorse.builder(database.pool(10)).build();
		Jobs jobs = workhorse.jobs();
		PageViews page = new PageViews(workhorse, database.jdbc());
		StringBuilder report = new StringBuilder(
				"| view of %s jobs | ms until shown | ms until its counts are shown, too |\n|---|---|---|\n"
					.formatted(Figures.number(count)));
		page.requests().forEach((name, requests) -> report.append(row(name, page, requests, arguments.rounds())));
		report.append("\n| whole task | ms |\n|---|---|\n");
		report.append(task("search all payloads", millis(() -> searchAll(jobs))));
		long start = System.nanoTime();
		BulkProgress counted = jobs.prepareBulk(BulkAction.cancel(),
				JobSearch.of(JobFilter.all().ofType("newsletter")));
		report.append(
				task("count " + Figures.number((double) counted.total()) + " jobs", (System.nanoTime() - start) / 1e6));
		report.append(task("cancel a tenth of them", millis(() -> cancelATenth(jobs, counted))));
		database.truncate();
		database.jdbc().execute("truncate workhorse.job_wait, workhorse.worker, workhorse.type_history");
		return new Section(report.toString(), null);
	}

	private static void cancelATenth(Jobs jobs, BulkProgress counted) {
		BulkProgress progress = counted;
		while (!progress.isDone() && progress.applied() < counted.total() / 10) {
			progress = jobs.proceedBulk(counted.id(), new Audit("benchmark", "wrong jobs"));
		}
	}

	private static void searchAll(Jobs jobs) {
		int found = 0;
		String after = null;
		do {
			SearchStep step = jobs.search(JobSearch.all().matching("A2Z").inPayloads(), after, PAGE);
			found += step.hits().size();
			after = step.next();
		}
		while (after != null);
		if (found != 1) {
			throw new IllegalStateException("Expected to find one job, but found " + found);
		}
	}

	// The list of jobs does not wait for its counts by state.
	private static String row(String name, PageViews page, List<String> requests, int rounds) {
		List<String> awaited = requests.stream().filter((request) -> !request.startsWith("search-counts")).toList();
		return "| %s | %s | %s |\n".formatted(name, time(() -> page.load(awaited), rounds),
				(awaited.equals(requests)) ? "" : time(() -> page.load(requests), rounds));
	}

	private static String time(Runnable view, int rounds) {
		Figures times = new Figures();
		for (int round = 0; round < rounds; round++) {
			times.add(millis(view));
		}
		return times.spread();
	}

	private static String task(String name, double millis) {
		return "| %s | %s |\n".formatted(name, Figures.number(millis));
	}

	private static double millis(Runnable work) {
		long start = System.nanoTime();
		work.run();
		return (System.nanoTime() - start) / 1e6;
	}

}
