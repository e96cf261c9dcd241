package dev.workhorse.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether the page and the other queues still work at the size of a real incident. Each
 * row has its own store and {@link IncidentNode}.
 */
final class IncidentWorkload implements Workload {

	private static final String DUE = "due";

	private static final String SCHEDULES = "schedules";

	private static final List<String> CASES = Stream
		.concat(Stream.of(IncidentAction.values()).map(IncidentAction::toString), Stream.of(DUE, SCHEDULES))
		.toList();

	@Override
	public String name() {
		return "incident";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws IOException, InterruptedException {
		arguments.cases().check(CASES);
		List<String> cases = arguments.cases().of(CASES);
		List<IncidentAction> actions = Stream.of(IncidentAction.values())
			.filter((action) -> cases.contains(action.toString()))
			.toList();
		List<String> tables = new ArrayList<>();
		if (!actions.isEmpty()) {
			tables.add(new IncidentActions(database, arguments).table(actions));
		}
		if (cases.contains(DUE)) {
			tables.add(DueFlood.table(database, arguments.jobs(1_000_000)));
		}
		if (cases.contains(SCHEDULES)) {
			tables.add(ManySchedules.table(database, arguments.jobs(100_000), arguments.rounds()));
		}
		return new Section(String.join("\n", tables), null);
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; one node with `-Xmx256m`; `--rounds %d%s`.%n".formatted(machine, arguments.rounds(),
				arguments.scaleOption());
	}

}
