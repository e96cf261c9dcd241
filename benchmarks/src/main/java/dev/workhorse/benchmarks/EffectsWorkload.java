package dev.workhorse.benchmarks;

import dev.workhorse.testsupport.ChildJvm;

/**
 * Whether the large effects of many transactional handlers fit a small heap.
 */
final class EffectsWorkload implements Workload {

	private static final int JOBS = 200;

	@Override
	public String name() {
		return "effects";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		// the node would otherwise survive a full heap, and retry
		try (ChildJvm node = ChildJvm.of(EffectsNode.class)
			.jvmArgs("-Xmx256m", "-XX:+ExitOnOutOfMemoryError")
			.args(database.jdbcUrl(), Integer.toString(arguments.jobs(JOBS)))
			.start()) {
			return Section.printedBy(node);
		}
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; one run.%n".formatted(machine);
	}

}
