package dev.workhorse.benchmarks;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.testsupport.ChildJvm;

/**
 * The largest group on a small heap, beside the same jobs without a group.
 */
final class GroupWorkload implements Workload {

	@Override
	public String name() {
		return "group";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		String members = Integer.toString(Math.min(arguments.jobs(Bounds.MAX_MEMBERS), Bounds.MAX_MEMBERS));
		try (ChildJvm node = ChildJvm.of(GroupNode.class)
			.jvmArgs("-Xmx256m", "-XX:TieredStopAtLevel=4")
			.args(database.jdbcUrl(), members, Integer.toString(arguments.rounds()))
			.start()) {
			return Section.printedBy(node);
		}
	}

}
