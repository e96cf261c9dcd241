package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.Labeled;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Workhorse;
import org.slf4j.LoggerFactory;

/**
 * Measures bulk actions at two sizes, from the count to the last slice.
 */
final class BulkWorkload implements Workload {

	private static final Audit AUDIT = new Audit("benchmark", "measure");

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	/** Logs a stack trace for each job that fails on purpose. */
	private static final Logger WORKER_LOG = (Logger) LoggerFactory.getLogger("dev.workhorse.failures");

	@Override
	public String name() {
		return "bulk";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		Workhorse node = Workhorse.builder(database.pool(4))
			.workerDataSource(database.workerPool())
			.maxAttempts(1)
			.handler(HandlerDefinition.of("work", Integer.class, (number, job) -> {
				throw new IllegalStateException("down");
			}))
			.build();
		List<Row> rows = new ArrayList<>();
		for (Shape shape : Shape.values()) {
			int size = arguments.jobs(shape.jobs);
			Setup small = setUp(database, node, shape, size / 10);
			Setup large = setUp(database, node, shape, size);
			shape.actions().forEach((action) -> rows.add(new Row(action, small, large, new Figures(), new Figures())));
		}
		// warm-up
		rows.forEach((row) -> row.small().microsPerJob(node, row.action()));
		for (int round = 0; round < arguments.rounds(); round++) {
			for (Row row : rows) {
				row.smallCost().add(row.small().microsPerJob(node, row.action()));
				row.largeCost().add(row.large().microsPerJob(node, row.action()));
			}
		}
		return new Section(table(rows), null);
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; `--rounds %d%s`.%n".formatted(machine, arguments.rounds(), arguments.scaleOption());
	}

	private static String table(List<Row> rows) {
		StringBuilder table = new StringBuilder("""
				| action | shape | jobs | µs per job | µs per job at a tenth of the size | ratio | against cancel |
				|---|---|--:|--:|--:|--:|--:|""");
		for (Row row : rows) {
			Row cancel = rows.stream()
				.filter((other) -> other.large().equals(row.large()) && other.action().kind() == BulkAction.Kind.CANCEL)
				.findFirst()
				.orElseThrow();
			table.append("%n| %s | %s | %s | %s | %s | %s | %s |".formatted(row.action().kind().label(),
					row.large().shape().label(), Figures.number(row.large().size()), row.largeCost().spread(),
					row.smallCost().spread(), row.largeCost().against(row.smallCost()).ratio(),
					(row.equals(cancel)) ? "" : row.largeCost().against(cancel.largeCost()).ratio()));
		}
		return table.toString();
	}

	private Setup setUp(BenchmarkDatabase database, Workhorse node, Shape shape, int size) throws InterruptedException {
		String name = shape.label() + "_" + size;
		enqueue(database, node, shape, size);
		SavedJobs live = SavedJobs.save(database, "live_" + name);
		failAll(node);
		return new Setup(shape, size, live, SavedJobs.save(database, "failed_" + name));
	}

	private static void enqueue(BenchmarkDatabase database, Workhorse node, Shape shape, int size) {
		database.truncate();
		EnqueueRequest request = new EnqueueRequest("work", 0, EnqueueOptions.defaults());
		switch (shape) {
			case INDEPENDENT -> IntStream.range(0, size).forEach((number) -> node.queue().enqueue("work", number));
			case GROUP -> node.workflows().enqueueGroup(request, Collections.nCopies(size - 1, request));
			case CHAIN -> {
				UUID last = node.queue().enqueue("work", 0);
				for (int number = 1; number < size; number++) {
					last = node.queue().enqueue("work", number, EnqueueOptions.defaults().after(last));
				}
			}
		}
	}

	private static void failAll(Workhorse node) throws InterruptedException {
		long end = System.nanoTime() + PATIENCE.toNanos();
		WORKER_LOG.setLevel(Level.OFF);
		node.start();
		try {
			while (!node.jobs().countLive().isEmpty()) {
				if (System.nanoTime() - end > 0) {
					throw new IllegalStateException("The jobs did not fail within " + PATIENCE);
				}
				// Polls, because nothing reports that the last job has ended. This is not
				// timed.
				Thread.sleep(50);
			}
		}
		finally {
			node.stop(PATIENCE);
			WORKER_LOG.setLevel(null);
		}
	}

	private static BulkAction rescheduleToTomorrow() {
		return BulkAction.rescheduleTo(Instant.now().plus(Duration.ofDays(1)));
	}

	private enum Shape implements Labeled {

		/** A chain is shorter, because it is enqueued and fails one job at a time. */
		INDEPENDENT(5_000), CHAIN(2_500), GROUP(5_000);

		private final int jobs;

		Shape(int jobs) {
			this.jobs = jobs;
		}

		List<BulkAction> actions() {
			List<BulkAction> actions = new ArrayList<>(List.of(BulkAction.cancel(), BulkAction.purge(),
					BulkAction.erase(), BulkAction.retry(), BulkAction.redrive(), BulkAction.dismiss()));
			if (this == INDEPENDENT) {
				actions.addAll(List.of(rescheduleToTomorrow(), BulkAction.runNow(), BulkAction.moveTo("other"),
						BulkAction.changePriorityTo(1)));
			}
			return actions;
		}

	}

	private record Setup(Shape shape, int size, SavedJobs live, SavedJobs failed) {

		double microsPerJob(Workhorse node, BulkAction action) {
			switch (action.kind()) {
				case RETRY, REDRIVE, DISMISS -> this.failed.restore();
				default -> this.live.restore();
			}
			if (action.kind() == BulkAction.Kind.RUN_NOW) {
				apply(node, rescheduleToTomorrow());
			}
			long start = System.nanoTime();
			apply(node, action);
			return (System.nanoTime() - start) / 1e3 / this.size;
		}

		private void apply(Workhorse node, BulkAction action) {
			JobSearch all = JobSearch.of(JobFilter.all().ofType("work"));
			BulkProgress done = node.jobs().completeBulk(node.jobs().prepareBulk(action, all).id(), AUDIT);
			if (done.applied() != this.size) {
				throw new IllegalStateException("%s reached %d of %d jobs (%s)".formatted(action.kind().label(),
						done.applied(), this.size, this.shape.label()));
			}
		}

	}

	private record Row(BulkAction action, Setup small, Setup large, Figures smallCost, Figures largeCost) {
	}

}
