package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.Bounds;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.workflow.SignalOptions;

/**
 * Measures waiting for results, signals and batch handlers.
 */
final class SignalsWorkload implements Workload {

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	private final Map<String, Figures> figures = new LinkedHashMap<>();

	private final Semaphore succeeded = new Semaphore(0);

	private final Semaphore suspended = new Semaphore(0);

	private final AtomicInteger calls = new AtomicInteger();

	@Override
	public String name() {
		return "signals";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		Workhorse worker = worker(database);
		StatementCounter statements = StatementCounter.on(database.pool(4));
		Workhorse caller = Workhorse.builder(statements.dataSource()).workerEnabled(false).build();
		caller.start();
		try {
			for (int round = 0; round <= arguments.rounds(); round++) {
				database.truncate();
				drain(worker, "plain", arguments.jobs(20_000));
				drain(worker, "batch", arguments.jobs(20_000));
				worker.start();
				latencies(worker, caller, arguments.jobs(100));
				worker.stop(PATIENCE);
				repeats(database, caller, arguments.jobs(1_000));
				polls(caller, statements, Math.min(10_000, arguments.jobs(10_000)));
				if (round == 0) {
					// warm-up
					this.figures.clear();
				}
			}
		}
		finally {
			worker.stop(Duration.ZERO);
			caller.stop(Duration.ZERO);
		}
		StringBuilder table = new StringBuilder("| measure | median (range) |\n|---|---|");
		this.figures.forEach((name, values) -> table.append("%n| %s | %s |".formatted(name, values.spread())));
		return new Section(table.toString(), null);
	}

	private Workhorse worker(BenchmarkDatabase database) {
		return Workhorse.builder(database.pool(4))
			.workerDataSource(database.workerPool())
			.handler(HandlerDefinition.of("plain", Integer.class, (number, job) -> this.calls.incrementAndGet()))
			.handler(HandlerDefinition.ofBatch("batch", Integer.class, 100, (items) -> {
				int call = this.calls.incrementAndGet();
				items.forEach((item) -> item.succeed(call));
			}))
			.handler(HandlerDefinition.of("review", Integer.class,
					(number, job) -> job.awaitSignal("go", Integer.class, PATIENCE)))
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(WorkhorseListener.AttemptEnded ended) {
					if (ended.outcome() == AttemptOutcome.SUCCEEDED) {
						SignalsWorkload.this.succeeded.release();
					}
					else if (ended.outcome() == AttemptOutcome.SUSPENDED) {
						SignalsWorkload.this.suspended.release();
					}
				}
			})
			.build();
	}

	private void drain(Workhorse worker, String type, int jobs) throws InterruptedException {
		enqueue(worker, type, jobs);
		this.succeeded.drainPermits();
		this.calls.set(0);
		worker.start();
		long start = System.nanoTime();
		acquire(this.succeeded, jobs);
		add(type + " handler: jobs a second", jobs / secondsSince(start));
		add(type + " handler: jobs a call", (double) jobs / this.calls.get());
		worker.stop(PATIENCE);
	}

	private void latencies(Workhorse worker, Workhorse caller, int jobs) throws InterruptedException {
		for (int i = 0; i < jobs; i++) {
			long start = System.nanoTime();
			worker.workflows().await(worker.queue().enqueue("plain", i), Integer.class, PATIENCE);
			add("µs from enqueue to result, on one node", secondsSince(start) * 1e6);
			UUID job = worker.queue().enqueue("review", i);
			acquire(this.suspended, 1);
			start = System.nanoTime();
			caller.workflows().signal(job, "go", i);
			worker.workflows().await(job, Integer.class, PATIENCE);
			add("µs from another node's signal to result", secondsSince(start) * 1e6);
		}
	}

	private void repeats(BenchmarkDatabase database, Workhorse caller, int repeats) {
		UUID job = caller.queue().enqueue("review", 0);
		SignalOptions keyed = SignalOptions.idempotencyKey("once");
		caller.workflows().signal(job, "go", 1, keyed);
		Usage before = Usage.read(database.jdbc());
		for (int i = 0; i < repeats; i++) {
			caller.workflows().signal(job, "go", 1, keyed);
		}
		add("WAL bytes for a repeated signal", (double) Usage.read(database.jdbc()).since(before).walBytes() / repeats);
	}

	private void polls(Workhorse caller, StatementCounter statements, int jobs) throws InterruptedException {
		List<Future<?>> waits = new ArrayList<>();
		enqueue(caller, "plain", jobs)
			.forEach((job) -> waits.add(caller.workflows().awaitAsync(job, Integer.class, PATIENCE)));
		// each wait begins with a read of its own
		TimeUnit.MILLISECONDS.sleep(200);
		statements.reset();
		long start = System.nanoTime();
		TimeUnit.SECONDS.sleep(1);
		add("statements a second while %,d callers wait".formatted(jobs),
				statements.statements() / secondsSince(start));
		waits.forEach((wait) -> wait.cancel(false));
	}

	private static List<UUID> enqueue(Workhorse node, String type, int jobs) {
		List<UUID> ids = new ArrayList<>();
		while (ids.size() < jobs) {
			node.queue()
				.enqueueAll(Collections.nCopies(Math.min(Bounds.MAX_BATCH, jobs - ids.size()),
						new EnqueueRequest(type, 1, EnqueueOptions.defaults())))
				.forEach((result) -> ids.add(result.jobId()));
		}
		return ids;
	}

	private static void acquire(Semaphore attempts, int count) throws InterruptedException {
		if (!attempts.tryAcquire(count, PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
			throw new IllegalStateException(count + " attempts did not end within " + PATIENCE);
		}
	}

	private void add(String name, double value) {
		this.figures.computeIfAbsent(name, (key) -> new Figures()).add(value);
	}

	private static double secondsSince(long start) {
		return (System.nanoTime() - start) / 1e9;
	}

}
