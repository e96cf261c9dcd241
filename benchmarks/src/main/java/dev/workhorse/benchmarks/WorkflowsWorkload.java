package dev.workhorse.benchmarks;

import java.util.List;
import java.util.Locale;
import java.util.function.ObjIntConsumer;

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
		List<Shape> shapes = List.of(new Shape("steps", WorkflowContender::steps, arguments.jobs(1_000)),
				new Shape("chain", WorkflowContender::chain, arguments.jobs(200)),
				new Shape("fan-out", WorkflowContender::fanOut, arguments.jobs(1_000)));
		StringBuilder table = new StringBuilder("""
				| workflow | tasks | Workhorse, tasks a second | DBOS | ratio | Workhorse's statements a task | DBOS's |
				|---|--:|--:|--:|--:|--:|--:|
				""");
		WarmUp warmUp = new WarmUp(arguments);
		try (WorkflowContender workhorse = new WorkhorseWorkflows(database);
				WorkflowContender dbos = new DbosWorkflows(database)) {
			for (Shape shape : shapes) {
				warmUp.run("Workhorse's " + shape.name(), () -> shape.rate(workhorse));
				warmUp.run("DBOS's " + shape.name(), () -> shape.rate(dbos));
				table.append(compare(database, shape, workhorse, dbos, arguments.rounds()));
			}
		}
		return new Section(table + warmUp.note(), null);
	}

	private static String compare(BenchmarkDatabase database, Shape shape, WorkflowContender workhorse,
			WorkflowContender dbos, int rounds) {
		Measured ours = new Measured();
		Measured theirs = new Measured();
		for (int round = 0; round < rounds; round++) {
			ours.add(database, shape, workhorse);
			theirs.add(database, shape, dbos);
		}
		return String.format(Locale.ROOT, "| %s | %,d | %s | %s | %s | %.2f | %.2f |%n", shape.name(), shape.tasks(),
				ours.rates.spread(), theirs.rates.spread(), ours.rates.against(theirs.rates).ratio(),
				ours.statementsPerTask(), theirs.statementsPerTask());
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
			this.tasks += shape.tasks();
		}

		double statementsPerTask() {
			return (double) this.statements / this.tasks;
		}

	}

	private record Shape(String name, ObjIntConsumer<WorkflowContender> workflow, int tasks) {

		double rate(WorkflowContender contender) {
			long start = System.nanoTime();
			this.workflow.accept(contender, this.tasks);
			return 1e9 * this.tasks / (System.nanoTime() - start);
		}

	}

}
