package dev.workhorse.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Measures the private memory of the PostgreSQL backends that serve one node, as the node
 * uses more and more features. Each backend keeps the plans of the statements that it has
 * run. Needs Linux.
 */
final class BackendMemoryWorkload implements Workload {

	private static final String BACKENDS = "select pid from pg_stat_activity where application_name = ?";

	/** Enough for every connection to keep its plans, which takes ten runs. */
	private static final int CALLS_PER_THREAD = 20;

	@Override
	public String name() {
		return "backend-memory";
	}

	@Override
	public Section run(BenchmarkDatabase unused, Arguments arguments) throws IOException, SQLException {
		// the node leaves subscriptions and a schedule behind
		try (BenchmarkDatabase database = new BenchmarkDatabase(arguments.distance())) {
			int calls = (int) Math.ceil(CALLS_PER_THREAD * arguments.scale());
			StringBuilder table = new StringBuilder(
					"| the node has used | connections | all backends, MB | the largest, MB |\n|---|--:|--:|--:|\n");
			try (FullNode node = new FullNode(database)) {
				callConcurrently(calls, node::runKeyedJob);
				table.append(row("idempotency keys", database));
				callConcurrently(calls, node::runWorkflow);
				table.append(row("also workflows, events and the other kinds of keys", database));
				callConcurrently(calls, (number) -> node.readPage());
				table.append(row("also the page", database));
			}
			return new Section(table.toString(), null);
		}
	}

	@Override
	public String method(Arguments arguments, String machine) {
		return "%s; one run%s.%n".formatted(machine, arguments.scaleOption());
	}

	/**
	 * Keep the whole pool busy, since a single caller would use only one connection.
	 */
	private static void callConcurrently(int calls, LongConsumer call) {
		IntStream.range(0, FleetLauncher.POOL)
			.mapToObj((thread) -> LongStream.range((long) thread * calls, (thread + 1L) * calls))
			.map((numbers) -> CompletableFuture.runAsync(() -> numbers.forEach(call),
					(task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
	}

	private static String row(String features, BenchmarkDatabase database) {
		DoubleSummaryStatistics backends = database.jdbc()
			.queryForList(BACKENDS, String.class, BenchmarkDatabase.NODE)
			.stream()
			.mapToDouble(BackendMemoryWorkload::privateMegabytes)
			.summaryStatistics();
		return "| %s | %d | %s | %s |%n".formatted(features, backends.getCount(), Figures.number(backends.getSum()),
				Figures.number(backends.getMax()));
	}

	private static double privateMegabytes(String pid) {
		try {
			String line = Files.readAllLines(Path.of("/proc", pid, "status"))
				.stream()
				.filter((each) -> each.startsWith("RssAnon:"))
				.findFirst()
				.orElseThrow();
			return Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
