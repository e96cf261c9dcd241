package dev.workhorse.benchmarks;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.runtime.Workhorse;

import org.springframework.core.io.ClassPathResource;

/**
 * How long the views of the page take with a million jobs. Makes the calls to
 * {@link Jobs} that the endpoint makes for each view, one after the other.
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
		UUID parent = Objects.requireNonNull(
				database.jdbc().queryForObject("select id from workhorse.job order by id limit 1", UUID.class));
		Jobs jobs = Workhorse.builder(database.pool(2)).build().jobs();
		StringBuilder report = new StringBuilder(
				"| view of %s jobs | ms |\n|---|---|\n".formatted(Figures.number(count)));
		views(jobs, parent).forEach((name, view) -> report.append(row(name, view, arguments.rounds())));
		report.append("\n| whole task | ms |\n|---|---|\n");
		report.append(task("search all payloads", millis(() -> searchAll(jobs))));
		long start = System.nanoTime();
		BulkProgress counted = jobs.prepareBulk(BulkAction.cancel(),
				JobSearch.of(JobFilter.all().ofType("newsletter")));
		report.append(
				task("count " + Figures.number((double) counted.total()) + " jobs", (System.nanoTime() - start) / 1e6));
		report.append(task("cancel a tenth of them", millis(() -> cancelATenth(jobs, counted))));
		database.truncate();
		return new Section(report.toString(), null);
	}

	private static Map<String, Runnable> views(Jobs jobs, UUID parent) {
		DeadLetterFilter letters = DeadLetterFilter.all();
		Runnable queues = all(jobs::pauses, jobs::unhandledTypes, jobs::workers, jobs::oldestReady, jobs::countLive,
				jobs::countAwaitingRetry);
		Map<String, Runnable> views = new LinkedHashMap<>();
		views.put("overview", all(jobs::issues, queues, () -> jobs.deadLettersByError(letters), jobs::lastHour,
				jobs::overriddenQueues));
		views.put("queue", all(queues, () -> jobs.limits("mail")));
		views.put("jobs", () -> jobs.search(JobSearch.all(), null, PAGE));
		views.put("jobs by state", () -> jobs.search(JobSearch.of(JobFilter.all().in(JobState.FAILED)), null, PAGE));
		views.put("jobs by error",
				() -> jobs.search(JobSearch.all().retrying().withError("ConnectException"), null, PAGE));
		views.put("children", () -> jobs.search(JobSearch.all().childrenOf(parent), null, PAGE));
		views.put("step of a search", () -> jobs.search(secondOrder(), null, PAGE));
		views.put("job with 2% as children", all(() -> jobs.find(parent), () -> jobs.steps(parent),
				() -> jobs.recentTimeline(parent), () -> jobs.diagnose(parent)));
		views.put("failed", all(() -> jobs.deadLettersByError(letters), () -> jobs.deadLetters(letters, null, 100)));
		views.put("keys", () -> jobs.liveKeys(null, null, 100));
		return views;
	}

	private static void cancelATenth(Jobs jobs, BulkProgress counted) {
		BulkProgress progress = counted;
		while (!progress.isDone() && progress.applied() < counted.total() / 10) {
			progress = jobs.proceedBulk(counted.id(), new Audit("benchmark", "wrong jobs"));
		}
	}

	private static JobSearch secondOrder() {
		return JobSearch.all().matching("A2Z").inPayloads();
	}

	private static void searchAll(Jobs jobs) {
		int found = 0;
		String after = null;
		do {
			SearchStep step = jobs.search(secondOrder(), after, PAGE);
			found += step.hits().size();
			after = step.next();
		}
		while (after != null);
		if (found != 1) {
			throw new IllegalStateException("Expected to find one job, but found " + found);
		}
	}

	private static String row(String name, Runnable view, int rounds) {
		Figures times = new Figures();
		for (int round = 0; round < rounds; round++) {
			times.add(millis(view));
		}
		return "| %s | %s |\n".formatted(name, times.spread());
	}

	private static String task(String name, double millis) {
		return "| %s | %s |\n".formatted(name, Figures.number(millis));
	}

	private static Runnable all(Runnable... calls) {
		return () -> List.of(calls).forEach(Runnable::run);
	}

	private static double millis(Runnable work) {
		long start = System.nanoTime();
		work.run();
		return (System.nanoTime() - start) / 1e6;
	}

}
