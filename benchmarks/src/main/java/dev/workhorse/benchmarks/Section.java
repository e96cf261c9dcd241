package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.stream.Collectors;

import dev.workhorse.testsupport.ChildJvm;
import org.jspecify.annotations.Nullable;

/**
 * What a workload has found.
 *
 * @param markdown the text of its block in the report
 * @param chart the chart beside it, {@code null} for none
 */
record Section(String markdown, @Nullable Chart chart) {

	/**
	 * Wait for a node to exit, and take the table that it printed.
	 */
	static Section printedBy(ChildJvm node) {
		if (node.exitCode(Duration.ofMinutes(20)) != 0) {
			throw new IllegalStateException("The node failed:\n" + String.join("\n", node.lines()));
		}
		return new Section(
				node.lines().stream().filter((line) -> line.startsWith("|")).collect(Collectors.joining("\n")), null);
	}

}
