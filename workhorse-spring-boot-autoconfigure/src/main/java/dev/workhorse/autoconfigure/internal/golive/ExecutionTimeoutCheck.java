package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.stream.Collectors;

import dev.workhorse.internal.setup.LocalNode;
import org.jspecify.annotations.Nullable;

/**
 * Every handler has an execution timeout.
 */
final class ExecutionTimeoutCheck extends Check {

	private static final String PROPERTY = "workhorse.worker.execution-timeout";

	private static final int MAX_NAMES = 10;

	ExecutionTimeoutCheck() {
		super("execution-timeout", "See that " + PROPERTY + " is set.");
	}

	@Override
	@Nullable Finding run(Facts facts) {
		if (!facts.node().runsJobs() || facts.node().handlers().isEmpty()) {
			return null;
		}
		List<String> types = facts.node()
			.handlers()
			.stream()
			.filter((handler) -> !handler.hasTimeout())
			.map(LocalNode.Handler::type)
			.sorted()
			.toList();
		if (types.isEmpty()) {
			return Finding.met("Every handler has a timeout.");
		}
		String named = types.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
		String more = (types.size() > MAX_NAMES) ? " and %d more".formatted(types.size() - MAX_NAMES) : "";
		return Finding.open(
				"A handler that hangs keeps its slot until somebody acts. These have no timeout: " + named + more + ".",
				Fix.of("Give each handler that may run for more than ten minutes its own executionTimeout, "
						+ "and then set %s.", PROPERTY + "=10m"));
	}

}
