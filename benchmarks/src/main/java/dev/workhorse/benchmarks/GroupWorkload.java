package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.stream.Collectors;

import dev.workhorse.Bounds;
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
			if (node.exitCode(Duration.ofMinutes(20)) != 0) {
				throw new IllegalStateException("The node failed:\n" + String.join("\n", node.lines()));
			}
			return new Section(
					node.lines().stream().filter((line) -> line.startsWith("|")).collect(Collectors.joining("\n")),
					null);
		}
	}

}
