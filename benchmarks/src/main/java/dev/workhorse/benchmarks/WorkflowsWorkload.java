package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
				Statements are counted for each task, and include those that accept it.

				| workflow | at once | tasks in each | Workhorse | DBOS | ratio | Workhorse's statements | DBOS's |
				|---|--:|--:|--:|--:|--:|--:|--:|
				""");
		try (WorkflowContender workhorse = new WorkhorseWorkflows(database);
				WorkflowContender dbos = new DbosWorkflows(database)) {
			for (Shape shape : shapes) {
				shape.rate(workhorse);
				shape.rate(dbos);
			}
			shapes.forEach((shape) -> table.append(compare(database, shape, workhorse, dbos, arguments.rounds())));
		}
		return new Section(table.toString(), null);
	}

	private static String compare(BenchmarkDatabase database, Shape shape, WorkflowContender workhorse,
			WorkflowContender dbos, int rounds) {
		Measured ours = new Measured();
		Measured theirs = new Measured();
		for (int round = 0; round < rounds; round++) {
			ours.add(database, shape, workhorse);
			theirs.add(database, shape, dbos);
		}
		return String.format(Locale.ROOT, "| %s | %d | %,d | %s | %s | %s | %.2f | %.2f |%n", shape.name(),
				shape.callers(), shape.tasks(), ours.rates.spread(), theirs.rates.spread(),
				ours.rates.against(theirs.rates).ratio(), ours.statementsPerTask(), theirs.statementsPerTask());
	}

	/**
	 * The rounds of one system with one shape.
	 */
	private static final class Measured {

		private final Figures rates = new Figures();

		private long statements;

		private long tasks;

		void add(BenchmarkDatabase database, Shape shape, WorkflowContender contender) {
			Usage before = Usage.read(database.jdbc());
			this.rates.add(shape.rate(contender));
			this.statements += Usage.read(database.jdbc()).since(before).statements();
			this.tasks += (long) shape.callers() * shape.tasks();
		}

		double statementsPerTask() {
			return (double) this.statements / this.tasks;
		}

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
