package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Measures 100 job stores in one database: threads and connections, idle statements,
 * latency, and the rate against a single store.
 */
final class StoresWorkload implements Workload {

	private static final int STORES = 100;

	private static final int JOBS = 100_000;

	private static final String QUEUE = JobOptions.DEFAULT_QUEUE;

	private static final Audit AUDIT = new Audit("benchmark", "Fill the queue first");

	private final Semaphore ended = new Semaphore(0);

	private volatile long startedAt;

	@Override
	public String name() {
		return "stores";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		SchemaStores stores = SchemaStores.create(database.jdbc(),
				(int) Math.max(10, Math.min(STORES, STORES * arguments.scale())));
		Workhorse few = start(builder(database).stores(new SchemaStores(stores.all().subList(0, 5))));
		drain(database, few, 1_000);
		String ofFew = resources(database);
		few.stop(Duration.ZERO);
		database.closePools();
		Workhorse many = start(builder(database).stores(stores));
		// by default one cycle of idle polls
		double idle = idleStatements(database, many, arguments.each().multipliedBy(15));
		List<Double> latencies = latencies(many);
		String ofMany = resources(database);
		String rate = compareRates(database, many, arguments);
		many.stop(Duration.ZERO);
		stores.drop(database.jdbc());
		return new Section(String.format(Locale.ROOT, """
				| %d stores in one database | measured |
				|---|---|
				| threads, connections | %s |
				| the same with 5 stores | %s |
				| idle statements a second, between clean-ups | %.1f |
				| ms from enqueue to start in an idle store: median, p95, max | %.1f, %.1f, %.1f |
				| rate against a single store | %s |
				""", stores.all().size(), ofMany, ofFew, idle, Figures.percentile(latencies, 0.5),
				Figures.percentile(latencies, 0.95), Figures.percentile(latencies, 1), rate), null);
	}

	private WorkhorseBuilder builder(BenchmarkDatabase database) {
		return Workhorse.builder(database.pool(2))
			.workerDataSource(database.workerPool())
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, job) -> {
				this.startedAt = System.nanoTime();
				return null;
			}))
			.listener(new WorkhorseListener() {

				@Override
				public void onResultsRecorded(int results) {
					StoresWorkload.this.ended.release(results);
				}

			});
	}

	private static Workhorse start(WorkhorseBuilder builder) {
		Workhorse node = builder.build();
		node.start();
		return node;
	}

	private static String resources(BenchmarkDatabase database) {
		long threads = Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("workhorse-"))
			.count();
		return threads + ", " + database.jdbc()
			.queryForObject(
					"select count(*) from pg_stat_activity where datname = current_database() and backend_type = 'client backend'",
					Long.class);
	}

	private static double idleStatements(BenchmarkDatabase database, Workhorse node, Duration window)
			throws InterruptedException {
		while (node.stores().stream().anyMatch((store) -> store.idleFor().toSeconds() < 5)) {
			TimeUnit.MILLISECONDS.sleep(100);
		}
		Usage before = Usage.read(database.jdbc());
		TimeUnit.NANOSECONDS.sleep(window.toNanos());
		return (Usage.read(database.jdbc()).since(before).statements() - 1) * 1e9 / window.toNanos();
	}

	private List<Double> latencies(Workhorse node) throws InterruptedException {
		List<Double> millis = new ArrayList<>();
		for (StoreStatus store : node.stores()) {
			long start = System.nanoTime();
			node.inStore(store.name(),
					() -> node.queue().enqueue(WorkhorseContender.TYPE, Map.of("number", 1, "text", "")));
			this.ended.acquire();
			millis.add((this.startedAt - start) / 1e6);
		}
		return millis;
	}

	private String compareRates(BenchmarkDatabase database, Workhorse many, Arguments arguments)
			throws InterruptedException {
		Workhorse single = start(builder(database));
		drain(database, many, arguments.jobs(JOBS));
		drain(database, single, arguments.jobs(JOBS));
		Figures ofSingle = new Figures();
		Figures ofMany = new Figures();
		for (int round = 0; round < arguments.rounds(); round++) {
			ofMany.add(drain(database, many, arguments.jobs(JOBS)));
			ofSingle.add(drain(database, single, arguments.jobs(JOBS)));
		}
		single.stop(Duration.ZERO);
		return "%s: %s against %s jobs a second".formatted(ofMany.against(ofSingle).ratio(),
				Figures.number(ofMany.median()), Figures.number(ofSingle.median()));
	}

	private double drain(BenchmarkDatabase database, Workhorse node, int jobs) throws InterruptedException {
		List<String> schemas = (Internals.of(node).hasStores()) ? node.stores().stream().map(StoreStatus::name).toList()
				: List.of("workhorse");
		int each = jobs / schemas.size();
		inEachStore(node, () -> node.jobs().pause(QUEUE, AUDIT));
		schemas.forEach((schema) -> database.fill(schema, each, "ready"));
		long start = System.nanoTime();
		inEachStore(node, () -> node.jobs().resume(QUEUE));
		this.ended.acquire(each * schemas.size());
		return each * 1e9 * schemas.size() / (System.nanoTime() - start);
	}

	private static void inEachStore(Workhorse node, Runnable work) {
		if (!Internals.of(node).hasStores()) {
			work.run();
		}
		node.stores().forEach((store) -> node.inStore(store.name(), () -> {
			work.run();
			return store;
		}));
	}

}
