package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.function.ObjIntConsumer;

import dev.workhorse.testsupport.Race;

/**
 * Steps, chains and a fan-out beside DBOS, from the first request to the last result.
 */
final class WorkflowsWorkload implements Workload {

	@Override
	public String name() {
		return "workflows";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		int callers = Contender.WORKERS;
		List<Shape> shapes = List.of(new Shape("steps", WorkflowContender::steps, 1, arguments.jobs(500)),
				new Shape("steps", WorkflowContender::steps, callers, arguments.jobs(2_000) / callers),
				new Shape("chain", WorkflowContender::chain, 1, arguments.jobs(200)),
				new Shape("chain", WorkflowContender::chain, callers, arguments.jobs(800) / callers),
				new Shape("fan-out", WorkflowContender::fanOut, 1, arguments.jobs(1_000)));
		StringBuilder table = new StringBuilder("""
				Tasks per second. DBOS starts its child workflows in the calling process, without a queue.

				| workflow | at once | tasks in each | Workhorse | DBOS | ratio |
				|---|--:|--:|--:|--:|--:|
				""");
		try (WorkflowContender workhorse = new WorkhorseWorkflows(database);
				WorkflowContender dbos = new DbosWorkflows(database)) {
			for (Shape shape : shapes) {
				shape.rate(workhorse);
				shape.rate(dbos);
			}
			shapes.forEach((shape) -> table.append(compare(shape, workhorse, dbos, arguments.rounds())));
		}
		return new Section(table.toString(), null);
	}

	private static String compare(Shape shape, WorkflowContender workhorse, WorkflowContender dbos, int rounds) {
		Figures ours = new Figures();
		Figures theirs = new Figures();
		for (int round = 0; round < rounds; round++) {
			ours.add(shape.rate(workhorse));
			theirs.add(shape.rate(dbos));
		}
		return "| %s | %d | %,d | %s | %s | %s |\n".formatted(shape.name(), shape.callers(), shape.tasks(),
				ours.spread(), theirs.spread(), ours.against(theirs).ratio());
	}

	private record Shape(String name, ObjIntConsumer<WorkflowContender> workflow, int callers, int tasks) {

		double rate(WorkflowContender contender) {
			long start = System.nanoTime();
			List<Throwable> failures = Race.of(this.callers).withTimeout(Duration.ofMinutes(10)).run(() -> {
				this.workflow.accept(contender, this.tasks);
				return true;
			}).failures();
			if (!failures.isEmpty()) {
				throw new IllegalStateException("The workflow '%s' failed".formatted(this.name), failures.get(0));
			}
			return 1e9 * this.callers * this.tasks / (System.nanoTime() - start);
		}

	}

}
