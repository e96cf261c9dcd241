package dev.workhorse.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;

/**
 * Measures each {@link IncidentAction} on all jobs of an incident, and on an incident of
 * a tenth of the size.
 */
final class IncidentActions {

	private static final String HEAD = """
			| action | step | blocks for each of %s jobs | for each of %s | ratio | longest request, s | all requests, s |
			|---|---|--:|--:|--:|--:|--:|
			""";

	private static final String NOTE = """

			The times are those of the larger incident. For these rows, the node neither runs jobs nor watches the store (`manual()`, `workhorse.metrics.interval=0`), so the blocks are those of the requests alone.
			""";

	private final BenchmarkDatabase database;

	private final Arguments arguments;

	IncidentActions(BenchmarkDatabase database, Arguments arguments) {
		this.database = database;
		this.arguments = arguments;
	}

	String table(List<IncidentAction> actions) throws IOException {
		int few = this.arguments.jobs(200_000);
		int many = this.arguments.jobs(2_000_000);
		Map<IncidentAction, Result> small = measure(actions, few);
		Map<IncidentAction, Result> large = measure(actions, many);
		StringBuilder table = new StringBuilder(HEAD.formatted(Figures.number(few), Figures.number(many)));
		small.forEach((action, result) -> {
			Result larger = Objects.requireNonNull(large.get(action));
			table.append(row(action, "count", result.count(), larger.count()));
			table.append(row(action, "apply", result.apply(), larger.apply()));
		});
		return table + NOTE;
	}

	private static String row(IncidentAction action, String step, Step small, Step large) {
		return String.format(Locale.ROOT, "| %s | %s | %.1f | %.1f | **%.2f** | %.1f | %s |%n", action, step,
				small.blocksPerJob(), large.blocksPerJob(), large.blocksPerJob() / small.blocksPerJob(),
				large.longestRequest().toMillis() / 1e3, Figures.precise(large.time().toMillis() / 1e3));
	}

	private Map<IncidentAction, Result> measure(List<IncidentAction> actions, int jobs) throws IOException {
		Map<IncidentAction, Result> results = new EnumMap<>(IncidentAction.class);
		for (IncidentJobs kind : actions.stream().map(IncidentAction::jobs).distinct().toList()) {
			List<IncidentAction> sharing = actions.stream().filter((action) -> action.jobs() == kind).toList();
			try (IncidentStore filled = kind.fill(this.database, jobs)) {
				// Only the last action may use up the filled store.
				for (IncidentAction action : sharing.subList(0, sharing.size() - 1)) {
					try (IncidentStore copy = filled.copy()) {
						results.put(action, measure(action, copy, jobs));
					}
				}
				IncidentAction last = sharing.get(sharing.size() - 1);
				results.put(last, measure(last, filled, jobs));
			}
		}
		return results;
	}

	private Result measure(IncidentAction action, IncidentStore store, int jobs) {
		try (IncidentNode node = IncidentNode.forRequestsOnly(store)) {
			PageClient page = new PageClient(node.endpoint());
			Map<String, String> request = action.countRequest(page);
			Meter meter = new Meter(store, page, jobs, this.arguments.statements());
			Step count = meter.measure(action + ", count", (dialog) -> dialog.count(action.countPath(), request));
			count.require("total", jobs);
			Step apply = meter.measure(action + ", apply", (dialog) -> dialog.apply(count.lastAnswer()));
			apply.require("applied", jobs);
			action.checkResult(store, jobs);
			return new Result(count, apply);
		}
	}

	private record Meter(IncidentStore store, PageClient page, int jobs, int shownStatements) {

		Step measure(String name, Function<BulkDialog, JsonNode> requests) {
			BulkDialog dialog = new BulkDialog(this.page);
			Statements.resetInDatabase(this.store.jdbc());
			long start = System.nanoTime();
			JsonNode answer = requests.apply(dialog);
			Duration time = Duration.ofNanos(System.nanoTime() - start);
			Statements statements = Statements.readInDatabase(this.store.jdbc());
			Step step = new Step(answer, (double) statements.blocks() / this.jobs, dialog.longestRequest(), time);
			// A full run is long, so each figure is shown as soon as it is known.
			System.out.printf(Locale.ROOT, "%s: %,d jobs, %.1f blocks each, %,d ms, longest request %,d ms%n", name,
					this.jobs, step.blocksPerJob(), time.toMillis(), step.longestRequest().toMillis());
			statements.print(name + ", for 1,000 jobs", this.jobs / 1e3, this.shownStatements);
			return step;
		}

	}

	private record Step(JsonNode lastAnswer, double blocksPerJob, Duration longestRequest, Duration time) {

		void require(String member, int jobs) {
			if (this.lastAnswer.required(member).asLong() != jobs) {
				throw new IllegalStateException("Expected %d as '%s' in %s".formatted(jobs, member, this.lastAnswer));
			}
		}

	}

	private record Result(Step count, Step apply) {

	}

}
