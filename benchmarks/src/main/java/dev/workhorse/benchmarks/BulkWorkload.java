package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Labeled;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Workhorse;

/**
 * Measures bulk actions at two sizes, from the count to the last slice.
 */
final class BulkWorkload implements Workload {

	private static final Audit AUDIT = new Audit("benchmark", "measure");

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	private final Map<String, Map<Integer, Figures>> figures = new LinkedHashMap<>();

	@Override
	public String name() {
		return "bulk";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		int large = arguments.jobs(5_000);
		int small = Math.max(2, large / 10);
		Workhorse node = Workhorse.builder(database.pool(4))
			.workerDataSource(database.workerPool())
			.maxAttempts(1)
			.handler(HandlerDefinition.of("work", Integer.class, (number, job) -> {
				throw new IllegalStateException("down");
			}))
			.build();
		// warm-up
		measure(database, node, Shape.INDEPENDENT, small);
		this.figures.clear();
		for (int round = 0; round < arguments.rounds(); round++) {
			for (Shape shape : Shape.values()) {
				measure(database, node, shape, small);
				measure(database, node, shape, large);
			}
		}
		StringBuilder table = new StringBuilder(
				"| action | µs for each of %,d jobs | µs for each of %,d jobs |%n|---|--:|--:|".formatted(small,
						large));
		this.figures.forEach((name, sizes) -> table.append("%n| %s | %s | %s |".formatted(name,
				Objects.requireNonNull(sizes.get(small)).spread(), Objects.requireNonNull(sizes.get(large)).spread())));
		return new Section(table.toString(), null);
	}

	private void measure(BenchmarkDatabase database, Workhorse node, Shape shape, int size) throws Exception {
		List<BulkAction> live = (shape == Shape.INDEPENDENT)
				? List.of(BulkAction.rescheduleTo(Instant.now().plus(Duration.ofDays(1))), BulkAction.runNow(),
						BulkAction.cancel())
				: List.of(BulkAction.cancel());
		enqueue(database, node, shape, size);
		live.forEach((action) -> time(node, action, shape, size));
		enqueue(database, node, shape, size);
		time(node, BulkAction.purge(), shape, size);
		enqueue(database, node, shape, size);
		for (BulkAction action : List.of(BulkAction.retry(), BulkAction.redrive(), BulkAction.dismiss())) {
			failAll(node);
			time(node, action, shape, size);
		}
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
		node.start();
		try {
			while (!node.jobs().countLive().isEmpty()) {
				if (System.nanoTime() - end > 0) {
					throw new IllegalStateException("The jobs did not fail within " + PATIENCE);
				}
				Thread.sleep(50);
			}
		}
		finally {
			node.stop(PATIENCE);
		}
	}

	private void time(Workhorse node, BulkAction action, Shape shape, int size) {
		long start = System.nanoTime();
		BulkProgress done = node.jobs().completeBulk(node.jobs().prepareBulk(action, JobSearch.all()).id(), AUDIT);
		double micros = (System.nanoTime() - start) / 1e3;
		String name = action.kind().label() + ", " + shape.label();
		if (done.applied() != size) {
			throw new IllegalStateException("%s reached %d of %d jobs".formatted(name, done.applied(), size));
		}
		this.figures.computeIfAbsent(name, (row) -> new HashMap<>())
			.computeIfAbsent(size, (column) -> new Figures())
			.add(micros / size);
	}

	private enum Shape implements Labeled {

		INDEPENDENT, CHAIN, GROUP

	}

}
