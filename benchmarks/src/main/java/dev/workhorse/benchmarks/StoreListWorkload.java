package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.workhorse.JobOptions;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery;
import dev.workhorse.autoconfigure.internal.endpoint.store.StoreReport;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;

/**
 * Measures how long the list of 100 job stores takes, and how many are in it. The first
 * call meets connections that have planned none of its statements.
 */
final class StoreListWorkload implements Workload {

	private static final int STORES = 100;

	private static final int JOBS = 200;

	private static final String OUTAGE = """
			update workhorse.job_run set attempt = 1, run_at = now() + interval '1 hour';
			insert into workhorse.job_event (job_id, at, kind, attempt, details)
			select job_id, now(), 'attempt-failed', 1, '{"type": "java.net.ConnectException"}' from workhorse.job_run
			""";

	@Override
	public String name() {
		return "store-list";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		SchemaStores stores = SchemaStores.create(database.jdbc(),
				(int) Math.max(10, Math.min(STORES, STORES * arguments.scale())));
		Workhorse node = Workhorse.builder(database.pool(10))
			.workerDataSource(database.workerPool())
			.workOn(JobOptions.DEFAULT_QUEUE, 1)
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, job) -> null))
			.stores(stores)
			.build();
		node.start();
		while (node.stores().stream().anyMatch((store) -> store.isStarting() || store.idleFor().toSeconds() < 4)) {
			TimeUnit.MILLISECONDS.sleep(100);
		}
		ParallelStoreQuery<StoreReport> survey = StoreReport.survey(node);
		StringBuilder table = new StringBuilder(
				"| the list of %d stores in one database | ms | CPU ms of the server | stores with a new answer | with issues |%n|---|---|---|---|---|%n"
					.formatted(stores.all().size()));
		table.append(measure("first call", survey, database)).append(measure("second call", survey, database));
		stores.all().subList(0, 5).forEach((store) -> beginOutage(database, store));
		table.append(measure("%d jobs retry in each of 5 stores".formatted(JOBS), survey, database));
		try (Connection migration = database.pool(1).getConnection(); Statement lock = migration.createStatement()) {
			lock.execute("begin; lock table store_7.job_run");
			table.append(measure("and one store hangs", survey, database))
				.append(measure("and still hangs", survey, database));
			lock.execute("rollback");
		}
		stores.all().stream().skip(5).forEach((store) -> beginOutage(database, store));
		table.append(measure("%d jobs retry in every store".formatted(JOBS), survey, database))
			.append(measure("the call after that", survey, database));
		node.stop(Duration.ZERO);
		stores.drop(database.jdbc());
		return new Section(table.toString(), null);
	}

	private static void beginOutage(BenchmarkDatabase database, JobStore store) {
		database.fill(store.name(), JOBS, "scheduled");
		database.jdbc().execute(OUTAGE.replace("workhorse.", store.name() + "."));
	}

	private static String measure(String situation, ParallelStoreQuery<StoreReport> survey, BenchmarkDatabase database)
			throws InterruptedException {
		Supplier<Duration> serverTime = database.serverTimeFromNow();
		long start = System.nanoTime();
		Collection<ParallelStoreQuery.Answer<StoreReport>> answers = survey.resultsByStore().values();
		double millis = (System.nanoTime() - start) / 1e6;
		// as between two updates of the page
		TimeUnit.SECONDS.sleep(2);
		return String.format(Locale.ROOT, "| %s | %.0f | %d | %d | %d |%n", situation, millis,
				serverTime.get().toMillis(), answers.stream().filter((answer) -> !answer.superseded()).count(),
				answers.stream().filter((answer) -> !answer.value().issues().isEmpty()).count());
	}

}
