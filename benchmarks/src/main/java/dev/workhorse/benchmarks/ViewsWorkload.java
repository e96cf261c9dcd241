package dev.workhorse.benchmarks;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySecret;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Workhorse;

import org.springframework.core.io.ClassPathResource;
import org.springframework.util.Assert;

/**
 * How long the views of the page take with a million jobs, and what a search or the count
 * of an erasure costs.
 */
final class ViewsWorkload implements Workload {

	static final String NAME = "views";

	private static final List<String> PARTS = List.of("page", "erasure", "search");

	private static final int JOBS_TO_ERASE = 500;

	@Override
	public String name() {
		return NAME;
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		arguments.cases().check(PARTS);
		List<String> parts = arguments.cases().of(PARTS);
		int count = arguments.jobs(1_000_000);
		database.truncate();
		database.jdbc()
			.update(new ClassPathResource("fill-views.sql", getClass()).getContentAsString(StandardCharsets.UTF_8),
					count);
		giveTheOldestJobAKey(database);
		database.settle();
		Workhorse workhorse = Workhorse.builder(database.pool(10)).build();
		PageViews page = new PageViews(workhorse, database.jdbc());
		List<String> tables = new ArrayList<>();
		if (parts.contains("page")) {
			tables.add(views(page, count, arguments.rounds()));
			tables.add(bulkAction(Internals.of(workhorse).jobs()));
		}
		if (parts.contains("erasure")) {
			tables.add(erasure(Internals.of(workhorse).jobs(), database, count));
		}
		if (parts.contains("search")) {
			tables.add(keyLookup(page, database, arguments));
			tables.add(new TextSearches(database, arguments).measure(count));
		}
		database.truncate();
		database.jdbc().execute("truncate workhorse.job_wait, workhorse.worker, workhorse.type_history");
		return new Section(String.join("\n", tables), null);
	}

	private static void giveTheOldestJobAKey(BenchmarkDatabase database) {
		KeyHasher hasher = new KeyHasher(
				new KeySecret(new CallerTransaction(database.dataSource(), "workhorse"), null));
		EnqueueKey key = new EnqueueKey("orders", PageViews.OLDEST_KEY);
		database.jdbc()
			.update("""
					update workhorse.job
					set key_hash = ?, key_mode = 'idempotency', key_scope = ?, key_preview = ?, key_length = ?,
					  key_expires_at = created_at + interval '9 days'
					where id = (select id from workhorse.job order by id limit 1)""",
					hasher.digest(KeySpace.ENQUEUE, key).bytes(), key.scope(), key.preview(), key.length());
	}

	private static String views(PageViews page, int count, int rounds) {
		StringBuilder table = new StringBuilder(
				"| view of %s jobs | ms until shown | ms until its counts are shown, too |\n|---|---|---|\n"
					.formatted(Figures.number(count)));
		page.requests().forEach((name, requests) -> table.append(row(name, page, requests, rounds)));
		return table.toString();
	}

	private static String bulkAction(OperatorJobs jobs) {
		long start = System.nanoTime();
		BulkProgress counted = jobs.prepareBulk(BulkAction.cancel(),
				JobSearch.of(JobFilter.all().ofType("newsletter")));
		return "| whole task | ms |\n|---|---|\n"
				+ task("count " + Figures.number((double) counted.total()) + " jobs", (System.nanoTime() - start) / 1e6)
				+ task("cancel a tenth of them", millis(() -> cancelATenth(jobs, counted)));
	}

	private static String erasure(OperatorJobs jobs, BenchmarkDatabase database, int stored) {
		int tagged = database.jdbc().update("""
				update workhorse.job
				set tags = '{customer:7}'
				where id in (
				  select id from workhorse.job where type = 'newsletter' order by md5(cast(id as text)) limit ?
				)""", JOBS_TO_ERASE);
		JobSearch search = JobSearch.of(JobFilter.all().tagged("customer:7"));
		return "| erasure among %s jobs | ms |\n|---|---|\n".formatted(Figures.number(stored))
				+ task("count " + tagged + " jobs by their tag", millis(() -> {
					long counted = jobs.prepareBulk(BulkAction.erase(), search).total();
					Assert.state(counted == tagged, () -> "Counted " + counted + " of " + tagged + " jobs");
				}));
	}

	private static String keyLookup(PageViews page, BenchmarkDatabase database, Arguments arguments) {
		Statements.reset(database.jdbc());
		page.nameOldestJobByItsKey();
		Statements statements = Statements.read(database.jdbc());
		statements.print("The lookup of a key", 1, arguments.statements());
		return "| lookup | blocks | ms |\n|---|--:|--:|\n| the oldest job, by its held key | %s | %s |\n".formatted(
				Figures.number((double) statements.blocks()), time(page::nameOldestJobByItsKey, arguments.rounds()));
	}

	private static void cancelATenth(OperatorJobs jobs, BulkProgress counted) {
		BulkProgress progress = counted;
		while (!progress.isDone() && progress.applied() < counted.total() / 10) {
			progress = jobs.proceedBulk(counted.id(), new Audit("benchmark", "wrong jobs"));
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
